<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Refusal } from '../api/refusal'
import ChoiceBar from '../parts/ChoiceBar.vue'
import DateField from '../parts/DateField.vue'
import { CODES, fullDayAndTime } from '../words'
import { movePlace, setMatter, type Draft } from './draft'
import DoorListField from './DoorListField.vue'
import LiveTallyWarning from './LiveTallyWarning.vue'
import RenewalField from './RenewalField.vue'
import ReplacesField from './ReplacesField.vue'
import ScopeFields from './ScopeFields.vue'
import { MATTERS, matterOf } from './subjects'
import RatioFields from './RatioFields.vue'

const props = defineProps<{ refused?: Refusal; countUntil?: string }>()
const emit = defineEmits<{ placed: [] }>()
const draft = defineModel<Draft>({ required: true })
const estate = defineModel<string>('estate', { required: true })

const place = ref('')
let placedIn = estate.value // an estate
const matter = computed({ get: () => matterOf(draft.value), set: (name) => setMatter(draft.value, name, place.value) })
const isPoll = computed(() => draft.value.kind === 'willingness')
const paper = computed(() => (isPoll.value ? '征询表' : '纸质票'))
const shown = computed(() => (isPoll.value ? '征询期间公布' : '投票期间公布'))
const error = (field: string) => props.refused?.fieldError(field)

function moved(name: string) {
  if (!name) return
  movePlace(draft.value, place.value, name)
  place.value = name
  if (placedIn && estate.value !== placedIn) Object.assign(draft.value, { convener: '', ballot_box: '' }) // those of the other community
  placedIn = estate.value
  emit('placed')
}

const CHECKS = CODES.paper_check as Record<'double' | 'single', string>
const SHOWN = CODES.live_tally as Record<'participation' | 'full', string>
</script>

<template>
  <section class="card">
    <div class="form">
      <ScopeFields v-model="draft.scope" v-model:estate="estate" :question="isPoll ? '征询范围' : undefined" @placed="moved" />
      <label class="w">{{ isPoll ? '征询事项' : '表决事项' }}
        <select v-model="matter">
          <option value="" disabled>请选择</option>
          <option v-for="(m, name) in MATTERS" :key="name" :value="name">{{ m.words }}</option>
        </select>
      </label>
      <p v-if="matter" class="hint w rule">{{ MATTERS[matter]!.rule }} <span v-if="matter !== 'willingness'" class="soft">《民法典》第二百七十八条</span></p>
      <RatioFields v-if="isPoll" v-model="draft" />
      <label class="w">标题<input v-model="draft.title" maxlength="100" /><span v-if="error('title')" class="late">{{ error('title') }}</span></label>
      <label class="w">{{ isPoll ? '问居民的话' : '表决问题' }}<textarea v-model="draft.question" rows="2" maxlength="100" /><span v-if="error('question')" class="late">{{ error('question') }}</span></label>
      <RenewalField v-if="isPoll" v-model="draft.summary" :is-other-matter="draft.other_matter" :error="error('summary')" />
      <label v-else class="w">摘要（选填：内容、费用、时间）<textarea v-model="draft.summary" rows="2" maxlength="300" /><span v-if="error('summary')" class="late">{{ error('summary') }}</span></label>
      <label class="w">全文（选填）<textarea v-model="draft.text" rows="3" maxlength="5000" placeholder="不填的，以上面两栏为全文" /><span v-if="error('text')" class="late">{{ error('text') }}</span></label>
      <label v-if="isPoll" class="w other"><input v-model="draft.other_matter" type="checkbox" /> 另一事项：不取代此前的意愿征询，也不作为改造项目的依据</label>
      <ReplacesField v-else v-model="draft.replaces" :estate="estate" :scope="draft.scope.id" :kind="draft.kind" />
      <DateField v-model="draft.opens_at" time label="开始" :error="error('opens_at')" />
      <DateField v-model="draft.closes_at" time label="截止" :error="error('closes_at')" />
      <div><span class="label">{{ paper }}</span><br /><ChoiceBar v-model="draft.paper_check!" :choices="CHECKS" :label="paper" /></div>
      <div><span class="label">{{ shown }}</span><br /><ChoiceBar v-model="draft.live_tally!" :choices="SHOWN" :label="shown" /></div>
      <LiveTallyWarning v-if="draft.live_tally === 'full'" />
      <DoorListField v-model="draft.door_list" />
      <label class="w">{{ isPoll ? '交表地点' : '票箱地点' }}<input v-model="draft.ballot_box" maxlength="200" :placeholder="isPoll ? '印在公告和征询表上；默认为社区办公室' : '印在公告和表决票上；默认为召集人办公室'" /><span v-if="error('ballot_box')" class="late">{{ error('ballot_box') }}</span></label>
    </div>
    <p class="hint">截止后至少留 {{ isPoll ? 10 : 3 }} 个工作日录入{{ paper }}<template v-if="countUntil">，{{ fullDayAndTime(countUntil) }} 都办完的自动{{ isPoll ? '出结果' : '封存' }}</template>。</p>
  </section>
</template>

<style scoped>
.form label.other { display: block; }
.form .other input { display: inline; margin: 0; vertical-align: middle; width: auto; height: auto; min-height: 0; }
.rule { color: var(--ink); }
.label { font-size: 13px; color: var(--ink-2); }
</style>
