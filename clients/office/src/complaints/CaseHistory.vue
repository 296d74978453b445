<script setup lang="ts">
import type { Schema } from '../api/client'
import CorrectButton from '../corrections/CorrectButton.vue'
import FileLinks from '../parts/FileLinks.vue'
import { dayAndTime } from '../words'
import { doneWords, isByStaff, pathOfFile } from './steps'
import VoiceNote from './VoiceNote.vue'

// Steps of a case, the newest first.
defineProps<{ id: string; steps: Schema['CaseStep'][]; correcting?: boolean }>()
defineEmits<{ corrected: [] }>()
const photosOf = (step: Schema['CaseStep']): string[] => step.file_ids.filter((file) => file !== step.voice_id)
</script>

<template>
  <ul class="story">
    <li v-for="step in [...steps].reverse()" :key="step.id">
      <time>{{ dayAndTime(step.at) }}</time>
      <span>
        {{ doneWords(step) }}{{ step.corrected_at && '（已更正）' }}
        <VoiceNote v-if="step.voice_id" :path="pathOfFile(id, step.voice_id)" />
        <FileLinks :paths="photosOf(step).map((file) => pathOfFile(id, file))" words="查看附图" />
        <CorrectButton
          v-if="correcting && isByStaff(step)"
          :id="step.id"
          of="complaint-steps"
          :name="dayAndTime(step.at) + ' 的记录'"
          @corrected="$emit('corrected')"
        />
        <small class="said">{{ [step.text, step.detail].filter(Boolean).join('\u3000') }}</small>
      </span>
    </li>
  </ul>
</template>

<style scoped>
.said {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
