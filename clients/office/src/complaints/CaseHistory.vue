<script setup lang="ts">
import type { Schema } from '../api/client'
import CorrectButton from '../corrections/CorrectButton.vue'
import FileLinks from '../parts/FileLinks.vue'
import { dayAndTime } from '../words'
import { doneWords, isByStaff, pathOfFile } from './steps'

// Steps of a case, the newest first.
defineProps<{ id: string; steps: Schema['CaseStep'][]; correcting?: boolean }>()
defineEmits<{ corrected: [] }>()
</script>

<template>
  <ul class="story">
    <li v-for="step in [...steps].reverse()" :key="step.id">
      <time>{{ dayAndTime(step.at) }}</time>
      <span>
        {{ doneWords(step) }}{{ step.corrected_at && '（已更正）' }}
        <FileLinks :paths="step.file_ids.map((file) => pathOfFile(id, file))" words="查看附图" />
        <CorrectButton
          v-if="correcting && isByStaff(step)"
          :id="step.id"
          of="complaint-steps"
          :name="dayAndTime(step.at) + ' 的记录'"
          @corrected="$emit('corrected')"
        />
        <small class="said">{{ [step.text, step.detail].filter(Boolean).join('　') }}</small>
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
