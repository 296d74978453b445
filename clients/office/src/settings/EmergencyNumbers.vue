<script setup lang="ts">
import { reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'
import { CODES } from '../words'

// Whom a resident who reports a danger is told to call first.
type Numbered = Schema['StaffEmergencyNumberBody']
const dangers = CODES.danger as Record<Numbered['danger'], string>
const numbers = useQuery(async () => {
  const { items } = await want(api.GET('/api/v1/staff/emergency-numbers'))
  return items.sort((a, b) => Number(!!a.number) - Number(!!b.number)) // what is missing first
})
const asked = ref<'' | 'new' | 'change'>('')
const form = reactive<Numbered>({ danger: 'gas', label: '', number: '' })

function open(of?: Numbered) {
  Object.assign(form, of ?? { danger: '', label: '', number: '' })
  asked.value = of ? 'change' : 'new'
}
async function store() {
  await want(api.PUT('/api/v1/staff/emergency-numbers', { body: form }))
  await numbers.refresh()
}
</script>

<template>
  <section class="card">
    <h2>应急电话 <small>居民报险情时先看到它</small></h2>
    <LoadState :data="numbers.data.value" :failed="numbers.failed.value" @again="numbers.refresh">
      <table class="t tight">
        <tbody>
          <tr v-for="n in numbers.data.value" :key="n.danger + n.label">
            <td>{{ dangers[n.danger] }}</td><td>{{ n.label }}</td><td><span :class="{ 'tag wait': !n.number }">{{ n.number || '没有填写' }}</span></td>
            <td class="n"><button class="link" :aria-label="`修改${dangers[n.danger]}时的${n.label}电话`" @click="open(n)">修改</button></td>
          </tr>
        </tbody>
      </table>
    </LoadState>
    <p class="ends"><button @click="open()">增加电话</button></p>
    <FormDialog v-if="asked" title="应急电话" deed="保存" :run="store" @close="asked = ''">
      <label class="w">险情类型<select v-model="form.danger" required :disabled="asked === 'change'"><option value="" disabled>请选择</option><option v-for="(words, danger) in dangers" :key="danger" :value="danger">{{ words }}</option></select></label>
      <label>联系单位<input v-model="form.label" required maxlength="100" placeholder="例如：燃气公司" :readonly="asked === 'change'" /></label>
      <label>电话<input v-model="form.number" required inputmode="tel" maxlength="20" /></label>
    </FormDialog>
  </section>
</template>
