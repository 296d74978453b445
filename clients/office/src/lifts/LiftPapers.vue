<script setup lang="ts">
import { computed } from 'vue'
import { api } from '../api/client'
import DownloadButton from '../parts/DownloadButton.vue'
import MenuButton from '../parts/MenuButton.vue'
import type { Plan } from './terms'

// 打印 in the head of a variant's page.
const props = defineProps<{ id: string; plan: Plan }>()

const PAPERS = [
  { path: 'agreement', words: '打印协议', file: '协议.pdf' },
  { path: 'signatures', words: '打印签字表', file: '签字表.pdf' },
  { path: 'compensation', words: '打印补偿协议', file: '补偿协议.pdf' },
  { path: 'shares', words: '打印各户分摊表', file: '分摊表.pdf' },
] as const
const papers = computed(() => PAPERS.filter(({ path }) => path !== 'compensation' || props.plan.compensation_fen))
const request = () => ({ params: { path: { id: props.id } }, parseAs: 'blob' }) as const
const load = (path: (typeof PAPERS)[number]['path']) => api.GET(`/api/v1/staff/lift-plans/{id}/${path}.pdf`, request())
const loadWorkbook = () => api.GET('/api/v1/staff/lift-plans/{id}/shares.xlsx', request())
</script>

<template>
  <MenuButton words="打印">
    <DownloadButton v-for="p in papers" :key="p.path" :name="plan.unit + p.file" :load="() => load(p.path)">
      {{ p.words }}
    </DownloadButton>
    <DownloadButton :name="plan.unit + '分摊表.xlsx'" :load="loadWorkbook">下载分摊表</DownloadButton>
  </MenuButton>
</template>
