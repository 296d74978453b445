<script setup lang="ts">
// A form, one question a screen, and all answers once more before they go up.
import { computed, onUnmounted, ref } from 'vue'
import { isSecondTap, shieldFromSecondTap } from '../platform/taps'
import {
  answersTo, askedOf, boundsOf, isEmpty, isTyped, lacks, optionsOf, press, sayAnswer, takesSeveral, titleOf,
  type Answers, type Question,
} from '../words/form'
import { phrases } from '../words/plain'
import ChoiceButton from './Choice.vue'
import ForwardButton from './ForwardButton.vue'
import Screen from './Screen.vue'

const props = defineProps<{
  title: string
  who: string
  place?: string // the estate, named above the first question
  waits?: boolean // the community checks the answers afterwards
  questions: Question[]
  begun?: { answers: Answers; ticked: string[] }
  until?: string
  final?: boolean // the answers cannot be changed afterwards
  offersUnknown?: boolean // 不清楚, as on a survey's paper
  firstHint?: string // below the first question
  firstNote?: string // below its answers
  lastNote?: string // above the answers on the last screen
  link?: string // offered for forwarding, below the first answers
  review?: boolean // begins at the last screen
  amend?: { head: string; hint: string } // begins with all answers, of which some are to be changed
  running?: boolean
  refused?: string
}>()
const emit = defineEmits<{ keep: [Answers, string[]]; finish: [Answers, string[]]; back: [] }>()
defineOptions({ options: { virtualHost: true } })

const shortList = 7 // options in sight before 还有…样
const markShownFor = 300 // milliseconds for which one sees the chosen answer before the next question
const answers = ref<Answers>({ ...props.begun?.answers })
const ticked = ref<string[]>([...(props.begun?.ticked ?? [])])
const reached = computed(() => askedOf(props.questions, answers.value))
const asked = computed(() => reached.value.filter((x) => !x.inline)) // the line after 其他 is on its question's screen
const lineOf = (of: Question) => reached.value.find((x) => x.inline && x.show_if?.question === of.code)
const lastAnswered = asked.value.map((x) => isEmpty(answers.value[x.code])).lastIndexOf(false)
const firstOpen = asked.value.findIndex((x, i) => isEmpty(answers.value[x.code]) && (x.required || i > lastAnswered))
const at = ref(props.begun ? Math.max(firstOpen, 0) : 0)
const checks = ref(!!props.amend || props.review)
const reviewed = ref<string[]>([]) // the questions that the last screen has listed
const head = computed(() => props.amend?.head ?? '都对吗？对就交上去')
// The last screen names the question of a matrix once, above its rows.
const stemAt = (i: number): string => (asked.value[i].matrix !== asked.value[i - 1]?.matrix && asked.value[i].matrix) || ''
const all = ref(false)
const q = computed(() => asked.value[Math.min(at.value, asked.value.length - 1)])
const answer = computed(() => answers.value[q.value.code])
const line = computed(() => lineOf(q.value))
const lineAfter = computed(() => line.value?.show_if?.equals)
const options = computed(() => optionsOf(q.value))
const isChosenBelow = computed(() => options.value.slice(shortList).some((o) => isOn(o.value)))
const seen = computed(() => (all.value || q.value.type === 'scale' || line.value || isChosenBelow.value || options.value.length <= shortList + 1 ? options.value : options.value.slice(0, shortList)))
const unknown = computed(() => (props.offersUnknown && q.value.type !== 'text' && !q.value.sensitive && !q.value.unknown_option ? '不清楚' : ''))
const tick = computed(() => ticked.value.includes(q.value.code))
const missing = computed(() => findLack(q.value))
// A change made from the last screen leads back there, through the questions that it has opened.
const following = computed(() => asked.value.findIndex((x, i) => i > at.value && (!reviewed.value.includes(x.code) || findLack(x))))
const last = computed(() => !!props.amend || following.value < 0)
const advances = computed(() => options.value.length > 0 && !takesSeveral(q.value) && !q.value.sensitive && !line.value)
const hasKeys = computed(() => q.value.type === 'scale' && !isTyped(q.value))
const progress = computed(() => `${props.place && !at.value ? props.place + '\n' : ''}第${at.value + 1}题，共${asked.value.length}题`)
const opening = computed(() => (at.value ? '' : (props.firstHint ?? '')))
const closing = computed(() => (at.value ? '' : (props.firstNote ?? '')))
const hint = computed(() => {
  if (q.value.type === 'scale') return `${boundsOf(q.value).min}分最低，${boundsOf(q.value).max}分最高`
  if (!takesSeveral(q.value)) return ''
  if (q.value.type === 'ranking') return '先点的排前面，再点一下取消'
  const has = Array.isArray(answer.value) ? answer.value.length : 0
  return q.value.most ? `最多选${q.value.most}样，已经选了${has}样` : '可以选几样'
})

function findLack(x: Question): string {
  const its = lineOf(x)
  return lacks(x, answers.value[x.code], ticked.value.includes(x.code)) || (its ? lacks(its, answers.value[its.code], true) : '')
}
function set(value: Answers[string] | undefined, code = q.value.code) {
  if (value === undefined) delete answers.value[code]
  else answers.value[code] = value
}
let advancing: ReturnType<typeof setTimeout> | undefined
function stopAdvancing() {
  clearTimeout(advancing)
  advancing = undefined
}
onUnmounted(stopAdvancing)
function give(value: Answers[string] | undefined) {
  if (advancing) return
  set(value)
  if (!advances.value) return
  shieldFromSecondTap()
  advancing = setTimeout(goOn, markShownFor)
}
function choose(value: string | number | boolean) {
  if (takesSeveral(q.value) && isSecondTap(q.value.code + value)) return // it would take the tick away again
  give(press(q.value, answer.value, value))
}
function sayWithLine(x: Question) {
  const its = lineOf(x)
  const written = its && answers.value[its.code]
  return sayAnswer(x, answers.value[x.code]) + (written ? `（${written}）` : '')
}
const mark = (value: unknown) =>
  q.value.type === 'ranking' ? String((answer.value as unknown[]).indexOf(value) + 1) : '✓'
const isOn = (value: unknown) => (Array.isArray(answer.value) ? answer.value.includes(value as string) : answer.value === value)
const turn = () => (ticked.value = tick.value ? ticked.value.filter((c) => c !== q.value.code) : [...ticked.value, q.value.code])
const text = computed({ get: () => String(answer.value ?? ''), set: (words: string) => set(words.trim() ? words : undefined) })
const lineText = computed({
  get: () => String((line.value && answers.value[line.value.code]) ?? ''),
  set: (words: string) => line.value && set(words.trim() ? words : undefined, line.value.code),
})
const typed = computed({
  get: () => (answer.value === 'unknown' ? '' : text.value),
  set: (digits: string) => set(/^-?\d+$/.test(digits) ? Number(digits) : digits || undefined),
})
const step = (by: number) => {
  const next = typeof answer.value === 'number' ? answer.value + by : (q.value.min ?? 0)
  set(Math.min(Math.max(next, q.value.min ?? 0), q.value.max ?? 999))
}
const given = () => {
  const kept = answersTo(props.questions, answers.value)
  const sensitive = props.questions.filter((x) => x.sensitive && x.code in kept).map((x) => x.code)
  return [kept, sensitive.filter((c) => ticked.value.includes(c))] as const
}

function goOn() {
  stopAdvancing()
  if (missing.value) return
  emit('keep', ...given())
  all.value = false
  if (last.value) checks.value = true
  else at.value = following.value
}
function stepBack() {
  stopAdvancing()
  if (props.amend) checks.value = true
  else at.value = Math.max(at.value - 1, 0)
}
function skip() {
  set(undefined)
  ticked.value = ticked.value.filter((c) => c !== q.value.code)
  goOn()
}
function edit(i: number) {
  reviewed.value = asked.value.map((x) => x.code)
  at.value = i
  checks.value = false
}
</script>
<template>
  <Screen v-if="checks" :title="title" :who="who" :aloud="[head, lastNote ?? '', ...asked.flatMap((x, i) => [stemAt(i), x.label, sayWithLine(x)])]" :inner="!review" @back="amend ? emit('back') : edit(asked.length - 1)">
    <slot name="warning" />
    <view class="ask">{{ head }}</view>
    <view v-if="lastNote" class="lead">{{ lastNote }}</view>
    <view class="paper list">
      <button v-for="(x, i) in asked" :key="x.code" class="row" @click="edit(i)">
        <view>
          <view v-if="stemAt(i)">{{ stemAt(i) }}</view>
          <view class="small">{{ x.label }}</view>
          <view class="strong">{{ sayWithLine(x) }}</view>
        </view>
      </button>
    </view>
    <view class="lead">哪一条不对，点它就能改。</view>
    <template #foot>
      <view v-if="refused" class="say now">{{ refused }}</view>
      <view v-else-if="final" class="say">交上去以后不能再改</view>
      <view v-else class="say">{{ amend ? amend.hint : `${until}截止，${waits ? '社区核对' : '截止'}前可以改` }}</view>
      <button :class="['do', running ? 'off' : '']" data-eventsync="true" @click="running || emit('finish', ...given())">{{ running ? '正在交' : '交上去' }}</button>
    </template>
  </Screen>
  <Screen v-else :title="title" :who="progress" :aloud="[titleOf(q), opening, hint, ...(hasKeys ? [] : seen.map((o) => o.label)), unknown, closing]" :step="at" :after="advances || (!!missing && !q.sensitive)" :inner="!!amend || at > 0" @back="stepBack">
    <view class="way short"><view v-for="(x, i) in asked" :key="x.code" :class="['mark', i <= at ? 'on' : '']" /></view>
    <view v-if="q.matrix" class="lead plain">{{ q.matrix }}</view>
    <view class="ask phrased">{{ phrases(q.label) }}</view>
    <view v-if="opening" class="lead">{{ opening }}</view>
    <slot v-if="!at" />
    <view v-if="hint" class="lead" role="status">{{ hint }}</view>
    <view v-if="advances && !last" :class="['small', at ? 'brief' : 'tap-hint']">点一下，就到下一题</view>
    <view v-if="hasKeys" class="scale">
      <button
        v-for="o in options"
        :key="q.code + o.value"
        :class="['tile', 'scale-key', isOn(o.value) ? 'on' : '']"
        :aria-label="o.label + (isOn(o.value) ? '，已选' : '')"
        @click="choose(o.value)"
      >{{ o.value }}</button>
      <button v-if="unknown" :class="['tile', 'scale-word', isOn('unknown') ? 'on' : '']" @click="give('unknown')">{{ unknown }}</button>
    </view>
    <template v-for="o in seen" :key="q.code + o.value">
      <ChoiceButton
        v-if="!hasKeys"
        :label="o.label"
        :leads="advances"
        :on="isOn(o.value)"
        :many="takesSeveral(q)"
        :mark="isOn(o.value) ? mark(o.value) : ''"
        @choose="choose(o.value)"
      />
      <view v-if="line && lineAfter === o.value" class="field">
        <input
          v-model="lineText"
          class="input"
          :aria-label="line.label"
          :maxlength="500"
          :cursor-spacing="24"
          :placeholder="line.label"
          placeholder-class="hint"
        />
      </view>
    </template>
    <view v-if="isTyped(q)" class="field">
      <input
        v-model="typed"
        class="input"
        :aria-label="titleOf(q)"
        :type="boundsOf(q).min < 0 ? 'text' : 'number'"
        placeholder="打几分"
        placeholder-class="hint"
      />
    </view>
    <button v-if="seen.length < options.length" class="more" @click="all = true">还有{{ options.length - seen.length }}样 ›</button>
    <view v-if="q.type === 'number'" class="stepper">
      <button class="do" aria-label="减一" @click="step(-1)">−</button>
      <view class="figure" role="status">{{ typed || '–' }}<view class="small">{{ q.unit }}</view></view>
      <button class="do" aria-label="加一" @click="step(1)">＋</button>
    </view>
    <view v-if="q.type === 'text'" class="field">
      <textarea class="input words" :aria-label="titleOf(q)" v-model="text" :maxlength="500" />
    </view>
    <ChoiceButton v-if="unknown && !hasKeys" :leads="advances" :label="unknown" :on="answer === 'unknown'" @choose="give('unknown')" />
    <ChoiceButton v-if="q.sensitive" label="同意用它来安排改造" note="这题涉及家里情况，不答也行" many :on="tick" @choose="turn" />
    <view v-if="closing" class="lead">{{ closing }}</view>
    <ForwardButton v-if="link && !at" :link="link" />
    <template #foot>
      <view v-if="!amend && !at" class="say">填到一半也会存着</view>
      <button v-if="!advances || amend" :class="['do', missing ? 'off' : '']" @click="goOn">{{ missing || (last ? '下一步：核对' : '下一题') }}</button>
      <view class="turns">
        <view><button v-if="at > 0 && !amend" class="more" @click="stepBack">‹ 上一题</button></view>
        <button v-if="!q.required" class="more" @click="skip">这题不答</button>
      </view>
    </template>
  </Screen>
</template>
