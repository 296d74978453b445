<script setup lang="ts">
import { computed, ref } from 'vue'
import { want } from '../api/client'
import { uploadFiles } from '../api/files'
import { useEdit } from '../drafts/useEdit'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { dateOf } from '../words'
import type { Step } from './terms'

// The dates and papers of one official step.
const props = defineProps<{ id: string; step: Step }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const edit = useEdit(
  () => props.step,
  ({ begun_on = '', done_on = '', note = '' }) => ({ begun_on, done_on, note }),
  { labels: { begun_on: '开始办理', done_on: '办结', note: '说明' }, others: ({ file_ids }) => ({ file_ids }) },
)
const { form } = edit
const files = ref<File[]>([])
const today = dateOf()
const isEmpty = computed(() => !form.begun_on && !form.note && !files.value.length && !edit.record.done_on)
const needsPaper = computed(() => !!form.done_on && edit.record.unmet.some(({ gate }) => gate === 'paper'))
async function store() {
  const { begun_on, done_on, note } = form
  const file_ids = [...edit.record.file_ids, ...(await uploadFiles(files.value))]
  const body = { ...(begun_on && { begun_on }), ...(done_on && { done_on }), ...(note && { note }), file_ids }
  const params = { path: { id: props.id, step: props.step.step } }
  await want(edit.PUT('/api/v1/staff/lift-plans/{id}/steps/{step}', { params, body }))
  emit('stored')
}
</script>

<template>
  <FormDialog
    :title="step.name"
    deed="保存"
    :keep="form"
    :keep-for="id"
    :edit="edit"
    :run="store"
    @close="$emit('close')"
  >
    <DateField v-model="form.begun_on" label="开始办理" :max="today" />
    <DateField v-model="form.done_on" label="办结（未办完的留空）" :max="today" :required="isEmpty" />
    <label class="w">说明<input v-model="form.note" maxlength="500" /></label>
    <FileField v-model="files" class="w" label="图纸、批文、材料（照片或者 PDF）" :required="needsPaper" />
  </FormDialog>
</template>
