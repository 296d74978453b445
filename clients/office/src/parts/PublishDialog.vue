<script setup lang="ts">
import type { Schema } from '../api/client'
import AudienceSize from './AudienceSize.vue'
import DeedDialog from './DeedDialog.vue'

// The confirmation before something reaches residents: whom it reaches, and what they will read.
defineProps<{
  title: string
  audience: Schema['AudienceBody']
  buildingIds?: string[] | null
  surveyUnit?: 'household' | 'person'
  run: () => Promise<unknown>
}>()
defineEmits<{ close: [] }>()
</script>

<template>
  <DeedDialog :title="`发布《${title}》？`" deed="确认发布" stay="返回检查" :run="run" @close="$emit('close')">
    <AudienceSize :audience="audience" :building-ids="buildingIds" :survey-unit="surveyUnit" />
    <slot name="above" />
    <div class="content" tabindex="0" role="group" aria-label="发布内容"><slot /></div>
  </DeedDialog>
</template>

<style scoped>
.content {
  max-height: 40vh;
  margin-top: 10px;
  overflow-y: auto;
  overflow-wrap: anywhere;
  white-space: pre-line;
}
</style>
