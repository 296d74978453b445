<script setup lang="ts">
import { want, type Schema } from '../api/client'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { CODES } from '../words'
import { daysOf, toDates, useProjectEdit } from './edit'

// The planned and actual days from setting up to completion. Acceptance and handover have a form of their own.
const props = defineProps<{ project: Schema['StaffProjectBody'] }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const NAMES = ['set_up', 'approved', 'tendered', 'started', 'finished']
const edit = useProjectEdit(
  () => props.project,
  (project) => daysOf(project, NAMES),
)
const { form } = edit

async function store() {
  const dates = toDates(form, NAMES)
  const params = { path: { id: props.project.id } }
  await want(edit.PUT('/api/v1/staff/projects/{id}/dates', { params, body: { dates } }))
  emit('stored')
}
</script>

<template>
  <FormDialog title="节点日期" deed="保存" :keep="form" :edit="edit" :run="store" @close="$emit('close')">
    <template v-for="name in NAMES" :key="name">
      <DateField v-model="form['planned_' + name]" :label="'计划' + CODES.milestone[name]" />
      <DateField v-model="form['actual_' + name]" :label="'实际' + CODES.milestone[name]" />
    </template>
  </FormDialog>
</template>
