<script setup lang="ts">
import { computed, watch } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import type { Refusal } from '../api/refusal'
import ChoiceBar from '../parts/ChoiceBar.vue'
import DateField from '../parts/DateField.vue'
import { naturalDays } from '../parts/days'
import DayStrip from '../parts/DayStrip.vue'
import { dateOf, fullDay } from '../words'
import AudienceFields from './AudienceFields.vue'
import BuildingTicks from './BuildingTicks.vue'
import { TextEditor } from './editor'
import { hasPeriod, KINDS, proposeDays, type NoticeDraft } from './kinds'
import PhonePreview from './PhonePreview.vue'
import { factsOf, updateText } from './templates'

// The one editor of a new notice, a correction and a batch. Their pages keep its state with useEditor.
const props = defineProps<{
  own?: { code: string; name: string; type: string } // where the audience is chosen; without it, it is fixed
  terms?: Schema['NoticesTerm'][] // without them, no publicity period can be set
  asksKind?: boolean // no template or record has said it
  hasTimes?: boolean // whatever its kind, as a program can publish it
  reach?: Schema['StaffAudienceSize']
  refused?: Refusal
}>()
defineEmits<{ typed: [] }>()
const draft = defineModel<NoticeDraft>({ required: true })

const kinds = Object.fromEntries(Object.entries(KINDS).filter(([name]) => props.terms || name !== 'publicity'))
const kind = computed(() => draft.value.kind)
const isTimed = computed(() => hasPeriod(kind.value) || props.hasTimes)

const term = computed(() => props.terms?.find((t) => t.subject === draft.value.subject))
const subject = computed({
  get: () => draft.value.subject ?? '',
  set: (chosen) => Object.assign(draft.value, { subject: chosen, publicity_days: proposeDays(props.terms!, chosen) }),
})
const today = dateOf()
const { data: end } = useQuery(async () => {
  const days = draft.value.publicity_days
  if (kind.value !== 'publicity' || !days) return undefined
  const query = { from: today, days }
  return (await want(api.GET('/api/v1/staff/calendar/publicity-end', { params: { query } }))).date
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
    const { audience, building_ids } = draft.value
    const wasChosenHere = props.own && (before || building_ids?.length)
    if (wasChosenHere && label && label !== audience.label) change({ audience: { ...audience, label } })
  },
)
const error = (field: string) => props.refused?.fieldError(field)
</script>

<template>
  <div class="cols" :class="{ papered: $slots.wall }">
    <section class="card">
      <div class="form">
        <slot name="first" />
        <div v-if="asksKind" class="w">
          <p class="soft caption">种类</p>
          <ChoiceBar v-model="draft.kind" :choices="kinds" label="种类" />
        </div>
        <label v-if="asksKind && kind === 'publicity'">
          公示事项
          <select v-model="subject">
            <option value="" disabled>请选择</option>
            <option v-for="t in terms" :key="t.subject" :value="t.subject">{{ t.words }}</option>
          </select>
        </label>
        <label class="w">
          标题
          <input v-model="draft.title" maxlength="100" @input="$emit('typed')" />
          <span v-if="error('title')" class="late">{{ error('title') }}</span>
        </label>
        <template v-if="own">
          <AudienceFields
            :model-value="draft.audience"
            :own="own"
            :has-ticks="!!draft.building_ids?.length"
            @update:model-value="change({ audience: $event, building_ids: undefined })"
          />
          <BuildingTicks
            v-if="mayNarrow || draft.building_ids?.length"
            :key="draft.audience.id"
            :estate-id="draft.audience.id"
            :ids="draft.building_ids ?? []"
            @change="draft.building_ids = $event"
          />
        </template>
        <div v-if="isTimed" class="w form">
          <DateField
            v-for="(label, name) in { from: '开始时间', until: '结束时间' }"
            :key="name"
            :model-value="draft[name] ?? ''"
            :label="label"
            time
            :error="error(name)"
            @update:model-value="change({ [name]: $event })"
          />
        </div>
        <TextEditor
          v-model="draft.body"
          v-model:title="draft.title"
          :issuer="reach?.issuer ?? own?.name"
          @typed="$emit('typed')"
        />
        <p v-if="error('body')" class="w late">{{ error('body') }}</p>
        <p v-if="reach && own" class="w">
          <span class="soft">落款</span> {{ reach.issuer }} · {{ reach.telephone || '电话未填' }}
          <template v-if="kind === 'publicity'"> · {{ reach.address || '收异议的地址未填' }}</template>
          <RouterLink class="edit" to="/settings">去设置</RouterLink>
        </p>
        <label class="w">
          文号（选填）
          <input v-model="draft.reference" maxlength="50" placeholder="例如：×街办发〔2026〕12号" />
        </label>
        <slot />
      </div>
      <template v-if="kind === 'publicity' && terms">
        <div class="term">
          <label>公示天数<input v-model.number="draft.publicity_days" type="number" :min="term?.least_days" /></label>
          <DayStrip v-if="end" :days="naturalDays(today, end)" />
        </div>
        <p v-if="error('publicity_days')" class="late">{{ error('publicity_days') }}</p>
        <p class="hint">
          {{ term ? `${term.words}至少公示 ${term.least_days} 天，` : '' }}发布当天不算，周末算。<template v-if="end"
            >到 <b>{{ fullDay(end) }} 24:00</b> 期满。</template
          >期间改动正文，要重新计算。
        </p>
      </template>
    </section>
    <section class="previews" aria-label="预览">
      <div>
        <p class="caption">
          <b>手机</b> <span v-if="reach && own" class="soft">{{ reach.bound }} 户已绑定</span>
        </p>
        <PhonePreview :draft="isTimed ? draft : { ...draft, from: undefined }" :issuer="reach?.issuer" />
      </div>
      <div v-if="$slots.wall">
        <p class="caption">
          <b>张贴</b>
          <span v-if="reach && reach.homes > reach.bound" class="soft">
            {{ reach.homes - reach.bound }} 户未绑定，请贴到单元门口
          </span>
        </p>
        <slot name="wall" />
      </div>
      <div class="below"><slot name="below" /></div>
    </section>
  </div>
</template>

<style scoped>
.cols {
  grid-template-columns: minmax(0, 1fr) 340px;
}
.papered {
  grid-template-columns: minmax(0, 5fr) minmax(0, 6fr);
}
@media (max-width: 1150px) {
  .cols {
    grid-template-columns: minmax(0, 1fr);
  }
}
.previews {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 0 14px;
  padding: 12px 14px;
  border-radius: var(--radius);
  background: var(--track);
}
.papered .previews {
  grid-template-columns: minmax(0, 3fr) minmax(0, 4fr);
}
.below {
  grid-column: 1 / -1;
}
.caption {
  margin-bottom: 4px;
}
.caption b {
  margin-right: 4px;
}
.edit {
  margin-left: 8px;
  text-decoration: underline;
}
.term {
  display: flex;
  align-items: end;
  gap: 16px;
  margin-top: 12px;
}
.term label {
  width: 96px;
  flex: none;
}
.term .daybar {
  flex: 1;
}
</style>
