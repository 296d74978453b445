<script setup lang="ts">
import CorrectButton from '../corrections/CorrectButton.vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import FileLinks from '../parts/FileLinks.vue'
import { fullDay } from '../words'

const props = defineProps<{ id: string; mayCorrect: boolean }>()
const papers = useQuery(() => want(api.GET('/api/v1/staff/projects/{id}/papers', { params: { path: { id: props.id } } })))
const readsNames = session.member!.rights.includes('person.reveal')
const emit = defineEmits<{ changed: [] }>()
async function corrected() {
  emit('changed')
  await papers.refresh()
}
defineExpose({ refresh: papers.refresh })
</script>

<template>
  <section v-if="papers.data.value?.total" class="card">
    <h2>材料 <small>{{ papers.data.value.total }} 份</small></h2>
    <table class="t tight">
      <tbody><tr v-for="p in papers.data.value.items" :key="p.id"><td>{{ fullDay(p.on) }}</td><td>{{ p.title }}<span v-if="p.readers === 'office'" class="tag wait">仅街道和社区</span></td><td class="n"><FileLinks :paths="p.file_ids.map((file) => `/api/v1/staff/projects/${id}/papers/${p.id}/files/${file}`)" words="打开" /><CorrectButton v-if="mayCorrect && (readsNames || p.readers === 'all')" :id="p.id" of="project-papers" :name="p.title" @corrected="corrected" /></td></tr></tbody>
    </table>
  </section>
</template>
