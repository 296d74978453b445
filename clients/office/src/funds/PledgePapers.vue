<script setup lang="ts">
import { api } from '../api/client'
import DownloadButton from '../parts/DownloadButton.vue'
import type { Purpose } from './purpose'

// The papers on all pledges to one purpose.
const props = defineProps<{ purpose: Purpose; name: string }>()
const query = { purpose_type: props.purpose.type, purpose_id: props.purpose.id }
const options = { params: { query }, parseAs: 'blob' } as const
</script>

<template>
  <DownloadButton :name="name + '认缴清单.pdf'" :load="() => api.GET('/api/v1/staff/pledges.pdf', options)">
    打印认缴清单
  </DownloadButton>
  <DownloadButton :name="name + '认缴清单.xlsx'" :load="() => api.GET('/api/v1/staff/pledges.xlsx', options)">
    下载认缴清单
  </DownloadButton>
  <DownloadButton :name="name + '出资证明.pdf'" :load="() => api.GET('/api/v1/staff/certificates.pdf', options)">
    打印全部出资证明
  </DownloadButton>
</template>
