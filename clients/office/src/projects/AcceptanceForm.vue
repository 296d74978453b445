<script setup lang="ts">
import { reactive } from 'vue'
import { api, want, type Schema } from '../api/client'
import FormDialog from '../parts/FormDialog.vue'
import { CODES } from '../words'

const props = defineProps<{ project: Schema['StaffProjectBody']; asked?: string }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const { accepted, handed_over } = props.project.dates as Record<string, { actual?: string } | undefined>
const form = reactive({ on: accepted?.actual ?? '', result: props.project.result ?? ('' as 'qualified'), opinion: props.project.opinion ?? '', reported_on: props.project.reported_on ?? '', handed_over_on: handed_over?.actual ?? '', receiver: props.project.receiver ?? '' })

async function store() {
  const body = Object.fromEntries(Object.entries(form).filter(([, value]) => value !== '')) as typeof form
  await want(api.PUT('/api/v1/staff/projects/{id}/acceptance', { params: { path: { id: props.project.id } }, body }))
  emit('stored')
}
</script>

<template>
  <FormDialog title="验收和移交" deed="保存" :keep="form" :run="store" @close="$emit('close')">
    <label>验收日期<input v-model="form.on" type="date" required /></label>
    <label>结论<select v-model="form.result" required><option value="" disabled>请选择</option><option v-for="(words, result) in CODES.acceptance_result" :key="result" :value="result">{{ words }}</option></select></label>
    <label class="w">验收意见<textarea v-model="form.opinion" rows="2" maxlength="2000" /></label>
    <label>报县政府办公室日期<input v-model="form.reported_on" type="date" :required="asked === 'reported'" /></label>
    <label>移交街道日期<input v-model="form.handed_over_on" type="date" :required="asked === 'handover'" /></label>
    <label class="w">接收人<input v-model="form.receiver" maxlength="100" /></label>
  </FormDialog>
</template>
