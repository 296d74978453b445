<script setup lang="ts">
import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'
import AudienceSize from '../parts/AudienceSize.vue'
import TextWarnings from './TextWarnings.vue'

const props = defineProps<{ meeting: Schema['MeetingBody'] }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const text = ref('')
const agreed = ref<string[]>([])
const files = ref<File[]>([])
async function store() {
  await want(api.POST('/api/v1/staff/meetings/{id}/minutes', { params: { path: { id: props.meeting.id } }, body: { text: text.value, agreed_phones: agreed.value, file_ids: await uploadFiles(files.value) } }))
  emit('stored')
}
const typed = { text }
</script>

<template>
  <FormDialog :title="meeting.title + '纪要'" deed="给居民看" :keep="typed" :keep-for="meeting.id" :run="store" @close="$emit('close')">
    <label class="w">议题及决定<textarea v-model="text" rows="8" required /></label>
    <TextWarnings v-model:agreed="agreed" class="w" asks-consent title="" :body="text" />
    <FileField v-model="files" class="w" label="会场照片" accept="image/jpeg,image/png" />
    <AudienceSize :audience="meeting.audience" />
  </FormDialog>
</template>
