<script setup lang="ts">
import { reactive } from 'vue'
import { api, want, type Schema } from '../api/client'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { CODES } from '../words'

// The planned and actual days from setting up to completion. Acceptance and handover have a form of their own.
type Milestone = { planned?: string; actual?: string }
const props = defineProps<{ project: Schema['StaffProjectBody'] }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const NAMES = ['set_up', 'approved', 'tendered', 'started', 'finished']
const stored = props.project.dates as Record<string, Milestone>
const rows = reactive(
  NAMES.map((name) => ({ name, planned: stored[name]?.planned ?? '', actual: stored[name]?.actual ?? '' })),
)

async function store() {
  const dates = Object.fromEntries(
    rows.map(({ name, planned, actual }) => [name, { planned: planned || undefined, actual: actual || undefined }]),
  )
  const params = { path: { id: props.project.id } }
  await want(api.PUT('/api/v1/staff/projects/{id}/dates', { params, body: { dates } }))
  emit('stored')
}
</script>

<template>
  <FormDialog title="节点日期" deed="保存" :keep="{ rows }" :run="store" @close="$emit('close')">
    <template v-for="row in rows" :key="row.name">
      <DateField v-model="row.planned" :label="'计划' + CODES.milestone[row.name]" />
      <DateField v-model="row.actual" :label="'实际' + CODES.milestone[row.name]" />
    </template>
  </FormDialog>
</template>
