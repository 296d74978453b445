<script setup lang="ts">
import { reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import { dateOf } from '../words'
import StepDialog from './StepDialog.vue'

const props = defineProps<{ project: Schema['StaffProjectBody'] }>()
const form = reactive({ on: dateOf(), works: props.project.works_done_bp / 100, paid: props.project.paid_bp / 100, text: '' })
const files = ref<File[]>([])

async function store() {
  const body = { on: form.on, works_done_bp: Math.round(form.works * 100), paid_bp: Math.round(form.paid * 100), text: form.text, file_ids: await uploadFiles(files.value) }
  await want(api.POST('/api/v1/staff/projects/{id}/reports', { params: { path: { id: props.project.id } }, body }))
}
</script>

<template>
  <StepDialog title="上传进度" deed="上传" :keep="form" :run="store" :completion="project.completion" :supplies="form.works === 100 ? ['works_done'] : []">
    <label>工程做到（%）<input v-model.number="form.works" type="number" min="0" max="100" step="0.01" required /></label>
    <label>付款付到（%）<input v-model.number="form.paid" type="number" min="0" max="100" step="0.01" required /></label>
    <p v-if="project.zone_payment?.given" class="w soft">片区共用的投资另有支付进度（{{ project.zone_payment.paid_bp! / 100 }}%），不随这里改变。</p>
    <DateField v-model="form.on" label="日期" required />
    <FileField v-model="files" label="现场照片" accept="image/*" />
    <label class="w">进展说明<textarea v-model="form.text" rows="2" maxlength="1000" /></label>
  </StepDialog>
</template>
