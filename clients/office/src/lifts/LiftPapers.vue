<script setup lang="ts">
import { computed } from 'vue'
import { api } from '../api/client'
import LedgerPapers from '../funds/LedgerPapers.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import MenuButton from '../parts/MenuButton.vue'
import { loadPaper, PAPERS } from './papers'
import type { Plan } from './terms'

// 打印 in the head of a variant's page.
const props = defineProps<{ id: string; plan: Plan; hasPledges: boolean }>()

const papers = computed(() => PAPERS.filter(({ path }) => path !== 'compensation' || props.plan.compensation_fen))
const loadWorkbook = () =>
  api.GET('/api/v1/staff/lift-plans/{id}/shares.xlsx', { params: { path: { id: props.id } }, parseAs: 'blob' })
</script>

<template>
  <MenuButton words="打印">
    <DownloadButton v-for="p in papers" :key="p.path" :name="plan.unit + p.file" :load="() => loadPaper(id, p.path)">
      {{ p.words }}
    </DownloadButton>
    <DownloadButton :name="plan.unit + '分摊表.xlsx'" :load="loadWorkbook">下载分摊表</DownloadButton>
    <LedgerPapers :purpose="{ type: 'lift', id }" :name="plan.unit + '加装电梯'" :has-pledges="hasPledges" />
  </MenuButton>
</template>
