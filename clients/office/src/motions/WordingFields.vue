<script setup lang="ts">
import { computed } from 'vue'
import type { Refusal } from '../api/refusal'
import DateField from '../parts/DateField.vue'
import type { Draft } from './draft'
import RenewalField from './RenewalField.vue'

// The words and days of a poll or a vote, for one estate or for several.
const props = defineProps<{ refused?: Refusal }>()
const draft = defineModel<Draft>({ required: true })
const isPoll = computed(() => draft.value.kind === 'willingness')
const error = (field: string) => props.refused?.fieldError(field)
</script>

<template>
  <label class="w">
    标题<input v-model="draft.title" required maxlength="100" />
    <span v-if="error('title')" class="late">{{ error('title') }}</span>
  </label>
  <label class="w">
    {{ isPoll ? '问居民的话' : '表决问题' }}
    <input v-model="draft.question" required maxlength="100" />
    <span v-if="error('question')" class="late">{{ error('question') }}</span>
  </label>
  <RenewalField v-if="isPoll" v-model="draft.summary" :is-other-matter="draft.other_matter" :error="error('summary')" />
  <label v-else class="w">
    摘要（选填：内容、费用、时间）<textarea v-model="draft.summary" rows="5" maxlength="300" />
    <span v-if="error('summary')" class="late">{{ error('summary') }}</span>
  </label>
  <DateField v-model="draft.opens_at" label="开始" time required :error="error('opens_at')" />
  <DateField v-model="draft.closes_at" label="截止" time required :min="draft.opens_at" :error="error('closes_at')" />
</template>
