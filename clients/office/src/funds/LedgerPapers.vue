<script setup lang="ts">
import { api } from '../api/client'
import DownloadButton from '../parts/DownloadButton.vue'
import { PLEDGE_WORDS, type Purpose } from './purpose'

// The entries of 打印 on the money of one lift or estate.
const props = defineProps<{ purpose: Purpose; name: string; hasPledges: boolean }>()
const list = PLEDGE_WORDS[props.purpose.type] + '清单'
const LEDGER = [
  { path: 'ledger.pdf', words: '打印收支明细', file: '收支.pdf' },
  { path: 'ledger.xlsx', words: '下载收支明细', file: '收支.xlsx' },
] as const
const ALL = [
  ...LEDGER,
  { path: 'pledges.pdf', words: '打印' + list, file: list + '.pdf' },
  { path: 'pledges.xlsx', words: '下载' + list, file: list + '.xlsx' },
  { path: 'certificates.pdf', words: '打印全部出资证明', file: '出资证明.pdf' },
] as const
const query = { purpose_type: props.purpose.type, purpose_id: props.purpose.id }
const load = (path: (typeof ALL)[number]['path']) =>
  api.GET(`/api/v1/staff/${path}`, { params: { query }, parseAs: 'blob' })
</script>

<template>
  <DownloadButton v-for="p in hasPledges ? ALL : LEDGER" :key="p.path" :name="name + p.file" :load="() => load(p.path)">
    {{ p.words }}
  </DownloadButton>
</template>
