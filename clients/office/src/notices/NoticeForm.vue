<script setup lang="ts">
import { computed, watch } from 'vue'
import type { Schema } from '../api/client'
import type { Refusal } from '../api/refusal'
import ChoiceBar from '../parts/ChoiceBar.vue'
import DateTimeField from '../parts/DateTimeField.vue'
import { naturalDays } from '../parts/days'
import DayStrip from '../parts/DayStrip.vue'
import { day } from '../words'
import { hasPeriod, KINDS, type Kind, type NoticeDraft } from './kinds'
import AudienceFields from './AudienceFields.vue'

const props = defineProps<{ own: { code: string; name: string; type: string }; terms: Schema['NoticesTerm'][]; today: string; end?: string; refused?: Refusal }>()
const draft = defineModel<NoticeDraft>({ required: true })

const term = computed(() => props.terms.find((t) => t.subject === draft.value.subject))
watch(term, (t) => t && (draft.value.publicity_days = Math.max(t.least_days, draft.value.publicity_days ?? 0)))
watch(() => draft.value.kind, (kind) => {
  if (hasPeriod(kind)) draft.value.from ??= draft.value.until ??= new Date().toISOString()
})

const kind = computed({ get: () => draft.value.kind as Kind, set: (k) => (draft.value.kind = k) })
const error = (field: string) => props.refused?.fieldError(field)
</script>

<template>
  <section class="card">
    <div class="form">
      <div class="w"><ChoiceBar v-model="kind" :choices="KINDS" label="种类" /></div>
      <label v-if="kind === 'publicity'">公示事项<select v-model="draft.subject"><option v-for="t in terms" :key="t.subject" :value="t.subject">{{ t.words }}</option></select></label>
      <AudienceFields v-model="draft.audience" :own="own" />
      <label class="w">标题<input v-model="draft.title" maxlength="100" /><span v-if="error('title')" class="late">{{ error('title') }}</span></label>
      <label class="w">文号（选填）<input v-model="draft.reference" maxlength="50" placeholder="例如：×街办发〔2026〕12号" /></label>
      <label class="w">正文<textarea v-model="draft.body" rows="9" /><span v-if="error('body')" class="late">{{ error('body') }}</span></label>
      <slot />
      <template v-if="hasPeriod(kind) && draft.from && draft.until">
        <DateTimeField v-model="draft.from" label="开始时间" :error="error('from')" />
        <DateTimeField v-model="draft.until" label="结束时间" :error="error('until')" />
      </template>
    </div>
    <template v-if="kind === 'publicity'">
      <div class="term">
        <label>公示天数<input v-model.number="draft.publicity_days" type="number" :min="term?.least_days" /></label>
        <DayStrip v-if="end" :days="naturalDays(today, end)" />
      </div>
      <p v-if="error('publicity_days')" class="late">{{ error('publicity_days') }}</p>
      <p class="hint">{{ term?.words }}至少公示 {{ term?.least_days }} 天，发布当天不算，周末算。<template v-if="end">到 <b>{{ day(end) }} 24:00</b> 期满。</template>期间改动正文，要重新计算。</p>
    </template>
  </section>
</template>

<style scoped>
.term { display: flex; align-items: end; gap: 16px; margin-top: 12px; }
.term label { width: 96px; flex: none; }
.term .daybar { flex: 1; }
</style>
