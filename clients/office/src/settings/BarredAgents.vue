<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import FormDialog from '../parts/FormDialog.vue'
import { CODES } from '../words'

// Whoever works for the office or a property company may not vote for an owner.
const WHY = CODES.barred_because as Record<'staff' | 'property_company', string>
const barred = useQuery(() => want(api.GET('/api/v1/staff/barred-agents')))
const writing = ref(false)
const form = reactive({ name: '', phone: '', why: '' as keyof typeof WHY })

async function store() {
  await want(api.POST('/api/v1/staff/barred-agents', { body: form }))
  Object.assign(form, { name: '', phone: '', why: '' })
  await barred.refresh()
}
const remove = useAction(async (id: string) => {
  await want(api.DELETE('/api/v1/staff/barred-agents/{id}', { params: { path: { id } } }))
  await barred.refresh()
})
</script>

<template>
  <section class="card">
    <h2>不能当代理人的 <small>系统只认这份名单，工作人员也要登记</small></h2>
    <p v-if="!barred.data.value?.total" class="soft">名单是空的。</p>
    <table class="t tight">
      <tbody><tr v-for="b in barred.data.value?.items" :key="b.id"><td>{{ b.name }}</td><td>{{ b.phone_masked }}</td><td class="soft">{{ WHY[b.why] }}</td><td class="n"><button class="link" :disabled="remove.busy.value" :aria-label="'删除' + b.name" @click="remove.run(b.id)">删除</button></td></tr></tbody>
    </table>
    <ActionNote :refused="remove.refused.value" />
    <p class="ends"><button @click="writing = true">增加</button></p>
    <FormDialog v-if="writing" title="不能当代理人的" deed="增加" :keep="form" :run="store" @close="writing = false">
      <label>姓名<input v-model="form.name" required maxlength="50" /></label>
      <label>电话<input v-model="form.phone" required inputmode="tel" /></label>
      <label class="w">原因<select v-model="form.why" required><option value="" disabled>请选择</option><option v-for="(words, why) in WHY" :key="why" :value="why">{{ words }}</option></select></label>
    </FormDialog>
  </section>
</template>
