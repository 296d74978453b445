<script setup lang="ts">
import { computed, watch } from 'vue'
import type { Schema } from '../api/client'
import type { Refusal } from '../api/refusal'
import ChoiceBar from '../parts/ChoiceBar.vue'
import DateField from '../parts/DateField.vue'
import { naturalDays } from '../parts/days'
import DayStrip from '../parts/DayStrip.vue'
import { fullDay } from '../words'
import { hasPeriod, KINDS, proposeDays, type Kind, type NoticeDraft } from './kinds'
import AudienceFields from './AudienceFields.vue'
import BuildingTicks from './BuildingTicks.vue'
import { TextEditor } from './editor'
import { factsOf, updateText } from './templates'

// hasTemplate: the template has said which kind it is.
const props = defineProps<{
  own: { code: string; name: string; type: string }
  terms: Schema['NoticesTerm'][]
  today: string
  end?: string
  refused?: Refusal
  hasTemplate: boolean
  reach?: Schema['StaffAudienceSize']
}>()
defineEmits<{ typed: [] }>()
const draft = defineModel<NoticeDraft>({ required: true })

const term = computed(() => props.terms.find((t) => t.subject === draft.value.subject))
const kind = computed({ get: () => draft.value.kind as Kind, set: (k) => (draft.value.kind = k) })
const subject = computed({
  get: () => draft.value.subject ?? '',
  set: (chosen) => Object.assign(draft.value, { subject: chosen, publicity_days: proposeDays(props.terms, chosen) }),
})

/** Changes the audience or the period, also where the text names them. */
function change(fields: Partial<NoticeDraft>) {
  const before = factsOf(draft.value)
  const after = factsOf(Object.assign(draft.value, fields))
  draft.value.title = updateText(draft.value.title, before, after)
  draft.value.body = updateText(draft.value.body, before, after)
}

const mayNarrow = computed(() => {
  const { audience, about, subject = 'other' } = draft.value
  return audience.type === 'estate' && !!audience.id && !about && (kind.value !== 'publicity' || subject === 'other')
})
watch(
  () => props.reach?.label,
  (label, before) => {
    const wasChosenHere = before || draft.value.building_ids?.length
    if (wasChosenHere && label && label !== draft.value.audience.label) change({ audience: { ...draft.value.audience, label } })
  },
)
const error = (field: string) => props.refused?.fieldError(field)
</script>

<template>
  <section class="card">
    <div class="form">
      <slot name="template" />
      <div v-if="!hasTemplate" class="w"><p class="soft caption">种类</p><ChoiceBar v-model="kind" :choices="KINDS" label="种类" /></div>
      <label v-if="kind === 'publicity' && !hasTemplate">公示事项<select v-model="subject"><option value="" disabled>请选择</option><option v-for="t in terms" :key="t.subject" :value="t.subject">{{ t.words }}</option></select></label>
      <AudienceFields :model-value="draft.audience" :own="own" :has-ticks="!!draft.building_ids?.length" @update:model-value="change({ audience: $event, building_ids: undefined })" />
      <BuildingTicks v-if="mayNarrow || draft.building_ids?.length" :key="draft.audience.id" :estate-id="draft.audience.id" :ids="draft.building_ids ?? []" @change="draft.building_ids = $event" />
      <div v-if="hasPeriod(kind)" class="w form">
        <DateField :model-value="draft.from ?? ''" label="开始时间" time :error="error('from')" @update:model-value="change({ from: $event })" />
        <DateField :model-value="draft.until ?? ''" label="结束时间" time :error="error('until')" @update:model-value="change({ until: $event })" />
      </div>
      <label class="w">标题<input v-model="draft.title" maxlength="100" @input="$emit('typed')" /><span v-if="error('title')" class="late">{{ error('title') }}</span></label>
      <TextEditor v-model="draft.body" @typed="$emit('typed')" />
      <p v-if="error('body')" class="w late">{{ error('body') }}</p>
      <p v-if="reach" class="w">
        <span class="soft">落款</span> {{ reach.issuer }} · {{ reach.telephone || '电话未填' }}<template v-if="kind === 'publicity'"> · {{ reach.address || '收异议的地址未填' }}</template>
        <RouterLink class="edit" to="/settings">去设置</RouterLink>
      </p>
      <label class="w">文号（选填）<input v-model="draft.reference" maxlength="50" placeholder="例如：×街办发〔2026〕12号" /></label>
      <slot />
    </div>
    <template v-if="kind === 'publicity'">
      <div class="term">
        <label>公示天数<input v-model.number="draft.publicity_days" type="number" :min="term?.least_days" /></label>
        <DayStrip v-if="end" :days="naturalDays(today, end)" />
      </div>
      <p v-if="error('publicity_days')" class="late">{{ error('publicity_days') }}</p>
      <p class="hint"><template v-if="term">{{ term.words }}至少公示 {{ term.least_days }} 天，</template>发布当天不算，周末算。<template v-if="end">到 <b>{{ fullDay(end) }} 24:00</b> 期满。</template>期间改动正文，要重新计算。</p>
    </template>
  </section>
</template>

<style scoped>
.caption { margin-bottom: 4px; }
.edit { margin-left: 8px; text-decoration: underline; }
.term { display: flex; align-items: end; gap: 16px; margin-top: 12px; }
.term label { width: 96px; flex: none; }
.term .daybar { flex: 1; }
</style>
