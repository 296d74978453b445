<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { api, want } from '../api/client'
import { uploadFiles } from '../api/files'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { dateOf } from '../words'
import type { Step } from './terms'

// The dates and papers of one official step.
const props = defineProps<{ id: string; step: Step }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const form = reactive({
  begun_on: props.step.begun_on ?? '',
  done_on: props.step.done_on ?? '',
  note: props.step.note ?? '',
})
const files = ref<File[]>([])
const today = dateOf()
const isEmpty = computed(() => !form.begun_on && !form.note && !files.value.length && !props.step.done_on)
const needsPaper = computed(() => !!form.done_on && props.step.unmet.some(({ gate }) => gate === 'paper'))
async function store() {
  const { begun_on, done_on, note } = form
  const file_ids = [...props.step.file_ids, ...(await uploadFiles(files.value))]
  const body = { ...(begun_on && { begun_on }), ...(done_on && { done_on }), ...(note && { note }), file_ids }
  const params = { path: { id: props.id, step: props.step.step } }
  await want(api.PUT('/api/v1/staff/lift-plans/{id}/steps/{step}', { params, body }))
  emit('stored')
}
</script>

<template>
  <FormDialog :title="step.name" deed="保存" :keep="form" :keep-for="id" :run="store" @close="$emit('close')">
    <DateField v-model="form.begun_on" label="开始办理" :max="today" />
    <DateField v-model="form.done_on" label="办结（未办完的留空）" :max="today" :required="isEmpty" />
    <label class="w">说明<input v-model="form.note" maxlength="500" /></label>
    <FileField v-model="files" class="w" label="图纸、批文、材料（照片或者 PDF）" :required="needsPaper" />
  </FormDialog>
</template>
