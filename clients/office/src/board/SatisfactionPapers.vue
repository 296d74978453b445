<script setup lang="ts">
import { api } from '../api/client'
import type { saveFile } from '../api/files'
import DownloadButton from '../parts/DownloadButton.vue'
import { dateOf } from '../words'
import type { BoardItem } from './board'

// The county's page on satisfaction and its workbook: of some estates, or else of all the reader's that have a rate.
const props = defineProps<{ estates?: BoardItem[] }>()

const PAPERS = { pdf: '打印满意度汇总表', xlsx: '下载满意度汇总表' }

function loadPaper(type: keyof typeof PAPERS): Parameters<typeof saveFile>[0] {
  const query = { estate_ids: props.estates?.map((row) => row.estate_id) }
  return api.GET(`/api/v1/staff/reports/satisfaction.${type}`, { params: { query }, parseAs: 'blob' })
}
</script>

<template>
  <DownloadButton
    v-for="(words, type) in PAPERS"
    :key="type"
    :name="`满意度汇总表${dateOf()}.${type}`"
    :load="() => loadPaper(type)"
  >
    {{ words }}{{ estates ? '' : '（全辖区）' }}
  </DownloadButton>
</template>
