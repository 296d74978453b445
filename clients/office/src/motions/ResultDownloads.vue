<script setup lang="ts">
import { api } from '../api/client'
import DownloadButton from '../parts/DownloadButton.vue'
import { loadServiceList } from '../service/service'
import type { Motion } from '../polls/poll'

// The entries of 更多 that download a sealed vote's other files.
const props = defineProps<{ motion: Motion }>()
const path = { id: props.motion.id }
const request = { params: { path }, parseAs: 'blob' as const }
const annex = { params: { path, query: { part: 'annex' as const } }, parseAs: 'blob' as const }

const files = [
  { name: '参与情况表.pdf', load: () => api.GET('/api/v1/staff/motions/{id}/participation.pdf', request) },
  { name: '公告附件.pdf', load: () => api.GET('/api/v1/staff/motions/{id}/result.pdf', annex) },
  { name: '计票明细.xlsx', isPrivate: true, load: () => api.GET('/api/v1/staff/motions/{id}/result.xlsx', request) },
  { name: '核验材料.zip', isPrivate: true, load: () => api.GET('/api/v1/staff/motions/{id}/evidence.zip', request) },
  { name: '送达情况表.pdf', isPrivate: true, load: () => loadServiceList(path.id) },
  { name: '送达记录.json', load: () => api.GET('/api/v1/staff/motions/{id}/service-record.json', request) },
]
  .slice(props.motion.door_list ? 0 : 1)
  .filter(({ name }) => name !== '核验材料.zip' || props.motion.allowed.includes('export_evidence'))
</script>

<template>
  <template v-if="motion.allowed.includes('export_result')">
    <DownloadButton v-for="{ name, isPrivate, load } in files" :key="name" :name="motion.title + name" :load="load">
      下载{{ name.split('.')[0] }}{{ isPrivate ? '（不得公开）' : '' }}
    </DownloadButton>
  </template>
</template>
