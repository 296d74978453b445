<script setup lang="ts">
import { computed } from 'vue'
import { api, type Schema } from '../api/client'
import DownloadButton from '../parts/DownloadButton.vue'

// The departments of a case that cannot see it, and the paper that takes it to them.
const props = defineProps<{
  id: string
  number: string
  departments: Schema['StaffOpenedCase']['without_account']
  printable: boolean
}>()
const waiting = computed(() => props.departments?.filter((d) => !d.answered) ?? [])
const names = computed(() => waiting.value.map((d) => d.name + (d.lead ? '' : '（协办）')).join('、'))
const load = () =>
  api.GET('/api/v1/staff/complaints/{id}/handover.pdf', { params: { path: { id: props.id } }, parseAs: 'blob' })
</script>

<template>
  <p v-if="waiting.length" class="told handover">
    <span><slot />{{ names }}没有账号，在系统里收不到这件诉求。须由街道送交办单，并登记其答复。</span>
    <DownloadButton v-if="printable" :name="`交办单-${number}.pdf`" :load="load">打印交办单</DownloadButton>
  </p>
</template>

<style scoped>
.handover {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 14px;
  margin-bottom: 12px;
}
.handover > :first-child {
  flex: 1 240px;
}
</style>
