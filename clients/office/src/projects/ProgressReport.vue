<script setup lang="ts">
import { ref } from 'vue'
import { uploadFiles } from '../api/files'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import { dateOf } from '../words'
import { useProjectEdit } from './edit'
import PaidField from './PaidField.vue'
import StepDialog from './StepDialog.vue'
import { lacksProgress } from './finished'
import { addReport, toBasisPoints, type Project } from './writes'

const props = defineProps<{ project: Project }>()
// A report sets the project's progress, so an old figure in the form would undo a colleague's.
const edit = useProjectEdit(
  () => props.project,
  (project) => ({
    on: dateOf(),
    progress: lacksProgress(project) ? ('' as const) : project.works_done_bp / 100,
    paid: '' as number | '',
    text: '',
  }),
)
const { form } = edit
const files = ref<File[]>([])

async function store() {
  const body = { on: form.on, works_done_bp: toBasisPoints(Number(form.progress))!, paid_bp: toBasisPoints(form.paid), text: form.text, file_ids: await uploadFiles(files.value) }
  await addReport(edit, body)
}
</script>

<template>
  <StepDialog title="上传进度" deed="上传" :keep="form" :edit="edit" :run="store">
    <label>工程做到（%）<input v-model.number="form.progress" type="number" min="0" max="100" step="0.01" required /></label>
    <PaidField v-model="form.paid" :project="project" />
    <DateField v-model="form.on" label="日期" required />
    <FileField v-model="files" label="现场照片" accept="image/*" />
    <label class="w">进展说明<textarea v-model="form.text" rows="2" maxlength="1000" /></label>
  </StepDialog>
</template>
