<script setup lang="ts">
import { onBeforeUnmount } from 'vue'
import type { Schema } from '../api/client'
import { session } from '../api/session'
import FileField from '../parts/FileField.vue'
import FileLinks from '../parts/FileLinks.vue'
import { splitIds, useIds } from './ids'

// A record's files: which of them stay, and which are added.
defineProps<{ field: Schema['StaffCorrectableRecord']['fields'][number]; pathOf: (file: string) => string }>()
const value = defineModel<string>({ required: true })
const added = defineModel<File[]>('added', { default: () => [] })
onBeforeUnmount(() => (added.value = [])) // the input comes back empty
const staying = useIds(value)
const mayUpload = session.member!.rights.includes('files.upload')
</script>

<template>
  <div class="w" role="group" :aria-label="field.label">
    <FileField v-if="mayUpload" v-model="added" :label="field.label + '（补传）'" />
    <p v-if="field.value" class="ticks">
      <span v-for="(file, i) in splitIds(field.value)" :key="file">
        <label><input v-model="staying" type="checkbox" :value="file" /> 保留第 {{ i + 1 }} 份</label>
        <FileLinks :paths="[pathOf(file)]" words="查看" />
      </span>
    </p>
  </div>
</template>

<style scoped>
.ticks label {
  display: inline;
  margin-right: 10px;
}
</style>
