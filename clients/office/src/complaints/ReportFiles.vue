<script setup lang="ts">
import type { Schema } from '../api/client'
import FileLinks from '../parts/FileLinks.vue'
import { pathOfFile } from './steps'
import VoiceNote from './VoiceNote.vue'

// The recording and the photos that came with a report.
const props = defineProps<{ id: string; files: Schema['CaseFile'][] }>()
const isVoice = (file: Schema['CaseFile']): boolean => file.media_type.startsWith('audio/')
const pathOf = (file: Schema['CaseFile']): string => pathOfFile(props.id, file.id)
</script>

<template>
  <p v-if="files.length" class="files">
    <VoiceNote v-for="file in files.filter(isVoice)" :key="file.id" :path="pathOf(file)" />
    <FileLinks :paths="files.filter((file) => !isVoice(file)).map(pathOf)" words="查看照片" />
  </p>
</template>

<style scoped>
.files {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 14px;
  margin-bottom: 12px;
}
</style>
