<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useAction } from '../api/action'
import CorrectButton from '../corrections/CorrectButton.vue'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import { day } from '../words'

const props = defineProps<{ id: string; mayReport: boolean; mayClose: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const params = { path: { id: props.id } }
const problems = useQuery(() => want(allPages.GET('/api/v1/staff/projects/{id}/problems', { params })))
const open = computed(() => problems.data.value?.items.filter((p) => !p.closed_at) ?? [])
const closed = computed(() => problems.data.value?.items.filter((p) => p.closed_at) ?? [])
const mayCorrect = session.member!.rights.includes('projects.keep')
const writing = ref(false)
const form = reactive({ text: '', owner: '', due_on: '' })

async function changed() {
  await problems.refresh()
  emit('changed')
}
const add = useAction(async () => {
  await want(api.POST('/api/v1/staff/projects/{id}/problems', { params, body: form }))
  writing.value = false
  await changed()
})
const close = useAction(async (problem_id: string) => {
  const path = { id: props.id, problem_id }
  await want(api.POST('/api/v1/staff/projects/{id}/problems/{problem_id}/close', { params: { path }, body: { text: '已经整改，现场看过' } }))
  await changed()
})
</script>

<template>
  <section v-if="mayReport || problems.data.value?.total" class="card">
    <h2>待整改 <small>{{ open.length }} 个</small></h2>
    <div v-for="p in open" :key="p.id" class="problem">
      {{ p.text }}<br /><span class="soft">{{ p.owner }}，{{ day(p.due_on) }}前</span>
      <CorrectButton v-if="mayCorrect" :id="p.id" of="project-problems" :name="p.text" @corrected="changed" />
      <button v-if="mayClose" class="link" :disabled="close.busy.value" @click="close.run(p.id)">整改完成</button>
    </div>
    <details v-if="closed.length">
      <summary>已整改 {{ closed.length }} 个</summary>
      <p v-for="p in closed" :key="p.id">{{ p.text }}<CorrectButton v-if="mayCorrect" :id="p.id" of="project-problems" :name="p.text" @corrected="changed" /></p>
    </details>
    <form v-if="writing" @submit.prevent="add.run">
      <label>问题描述<input v-model="form.text" required maxlength="500" /></label>
      <label>整改单位<input v-model="form.owner" required maxlength="100" /></label>
      <DateField v-model="form.due_on" label="完成期限" required />
      <p class="ends"><button type="button" @click="writing = false">返回</button><button class="go" :disabled="add.busy.value">保存</button></p>
    </form>
    <p v-else-if="mayReport" class="more"><button @click="writing = true">登记问题</button></p>
    <ActionNote :refused="add.refused.value ?? close.refused.value" />
  </section>
</template>

<style scoped>
.problem { padding: 8px 0; border-top: 1px solid var(--line); }
.problem .link { float: right; }
.more { margin-top: 10px; }
label { margin-top: 8px; }
</style>
