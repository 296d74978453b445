<script setup lang="ts">
import { reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { Refusal } from '../api/refusal'
import FormDialog from '../parts/FormDialog.vue'
import { TextEditor } from './editor'
import TextWarnings from './TextWarnings.vue'
import NoticeFiles from './NoticeFiles.vue'
import AudienceSize from '../parts/AudienceSize.vue'

// A published notice is changed by a new version, whose period begins anew.
const props = defineProps<{ notice: Schema['NoticeBody'] }>()
const emit = defineEmits<{ close: []; revised: [] }>()
const form = reactive({ title: props.notice.title, reference: props.notice.reference ?? '', body: props.notice.body, reason: '', file_ids: [...props.notice.file_ids] as string[] | null | undefined })
const uploading = ref(false)
async function store() {
  if (uploading.value) throw new Refusal(409, 'uploading', '附件正在上传，请稍后再保存。')
  await want(api.POST('/api/v1/staff/notices/{id}/revise', { params: { path: { id: props.notice.id } }, body: form }))
  emit('revised')
}
</script>

<template>
  <FormDialog title="修改公告" deed="保存并重新发布" :keep="form" :run="store" @close="$emit('close')">
    <AudienceSize :audience="notice.audience" :building-ids="notice.building_ids" />
    <p v-if="notice.kind === 'publicity'" class="told w">公示期将从今天重新计算。</p>
    <label class="w">标题<input v-model="form.title" required maxlength="100" /></label>
    <label class="w">文号（选填）<input v-model="form.reference" maxlength="50" placeholder="例如：×街办发〔2026〕12号" /></label>
    <TextEditor v-model="form.body" />
    <NoticeFiles v-model="form.file_ids" :notice-id="notice.id" @uploading="uploading = $event" />
    <TextWarnings class="w" :title="form.title" :body="form.body" @tidied="form.body = $event" />
    <label class="w">修改原因，居民会看到<input v-model="form.reason" required maxlength="500" /></label>
  </FormDialog>
</template>
