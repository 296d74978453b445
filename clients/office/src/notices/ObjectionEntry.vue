<script setup lang="ts">
import { reactive, ref } from 'vue'
import { api, want } from '../api/client'
import { uploadFiles } from '../api/files'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import FormButton from '../parts/FormButton.vue'
import { dateOf } from '../words'

// An objection that somebody handed in on paper.
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ stored: [] }>()
const form = reactive({ name: '', text: '', on: dateOf() })
const files = ref<File[]>([])

async function store() {
  const body = {
    name: form.name,
    text: form.text,
    received_at: form.on === dateOf() ? undefined : form.on + 'T23:59:00+08:00',
    file_ids: await uploadFiles(files.value),
  }
  await want(api.POST('/api/v1/staff/notices/{id}/objections', { params: { path: { id: props.id } }, body }))
  Object.assign(form, { name: '', text: '' })
  emit('stored')
}
</script>

<template>
  <FormButton words="登记书面异议" deed="登记" :keep="form" :run="store" @open="files = []">
    <label>异议人<input v-model="form.name" required maxlength="50" /></label>
    <DateField v-model="form.on" label="收到日期" :max="dateOf()" required />
    <label class="w">异议内容<textarea v-model="form.text" rows="3" required maxlength="2000" /></label>
    <FileField v-model="files" class="w" label="书面材料（照片或者 PDF）" />
  </FormButton>
</template>
