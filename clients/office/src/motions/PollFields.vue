<script setup lang="ts">
import type { Refusal } from '../api/refusal'
import DateField from '../parts/DateField.vue'
import type { Draft } from './draft'
import RenewalField from './RenewalField.vue'

// The words and days of a poll, for one estate or for several.
const props = defineProps<{ refused?: Refusal }>()
const draft = defineModel<Draft>({ required: true })
const error = (field: string) => props.refused?.fieldError(field)
</script>

<template>
  <label class="w">
    标题<input v-model="draft.title" required maxlength="100" />
    <span v-if="error('title')" class="late">{{ error('title') }}</span>
  </label>
  <label class="w">
    问居民的话<input v-model="draft.question" required maxlength="100" />
    <span v-if="error('question')" class="late">{{ error('question') }}</span>
  </label>
  <RenewalField v-model="draft.summary" :is-other-matter="draft.other_matter" :error="error('summary')" />
  <DateField v-model="draft.opens_at" label="开始" time required :error="error('opens_at')" />
  <DateField v-model="draft.closes_at" label="截止" time required :min="draft.opens_at" :error="error('closes_at')" />
</template>
