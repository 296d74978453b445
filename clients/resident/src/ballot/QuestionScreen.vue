<script setup lang="ts">
// One question of a ballot: yes or no, one of several options, or an election.
import { computed, ref, watch } from 'vue'
import ChoiceButton from '../parts/Choice.vue'
import HoldNote from '../parts/HoldNote.vue'
import Screen from '../parts/Screen.vue'
import { go } from '../platform/navigate'
import { isSecondTap } from '../platform/taps'
import { choices, type Motion } from '../words/motion'
import { phrases } from '../words/plain'
import LiftCost from './LiftCost.vue'
import { describeLiftOption, sayLifts, type BallotLift } from './lifts'
import LiftSite from './LiftSite.vue'
import { hasOptions, isElection, nameOption, sayOption, sayRule, tickOption } from './marks'
import type { Mark, Option, Question } from './marks'
import { sayTerms } from './terms'

const props = defineProps<{
  title: string
  who: string
  voteId: string
  question: Question
  hasMoreText: boolean
  mark?: Mark
  lifts: BallotLift[] // of the whole ballot
  index: number
  count: number
  next: string // 下一题 or 下一步
  inner: boolean
  hold?: Motion['hold']
}>()
const emit = defineEmits<{ answer: [Mark | undefined]; next: []; back: [] }>()
defineOptions({ options: { virtualHost: true } })

const tooMany = ref('') // the option whose tick was refused, until the next tap
const elects = computed(() => isElection(props.question))
const listed = computed(() => hasOptions(props.question))
const ticked = computed(() => props.mark?.options ?? [])
const answers = computed(() =>
  listed.value ? [{ choice: 'oppose', label: '都不同意', note: '' }, ...choices.slice(-1)] : choices,
)
const liftsOf = (option?: string) => props.lifts.filter((l) => l.motion_id === props.question.id && l.option === option)
function describe(option: Option): ReturnType<typeof describeLiftOption> {
  if (option.code === tooMany.value) return { note: `满${props.question.seats}人了，没勾上` }
  const [lift] = option.withdrawn ? [] : liftsOf(option.code)
  return lift ? describeLiftOption(lift) : { note: sayOption(option) }
}
const options = computed(() =>
  (props.question.options ?? []).map((option) => ({
    ...option,
    name: nameOption(props.question, option),
    ...describe(option),
  })),
)
const drawnOptions = computed(() => options.value.flatMap((o) => (o.withdrawn ? [] : liftsOf(o.code))))
const status = computed(() => {
  if (!elects.value) return [sayRule(props.question), '最下面还有“都不同意”']
  if (tooMany.value) return [`已选${ticked.value.length}人，不能再多了`, '要换人，先点掉一个勾']
  return [`已选${ticked.value.length}人，最多${props.question.seats}人`, '少选也算数，名单能往下滑']
})
const button = computed(() => {
  if (!props.mark) return '先选一个'
  return `${elects.value && ticked.value.length ? `选这${ticked.value.length}人` : '选好了'}，${props.next}`
})
const aloud = computed(() => [
  props.question.question,
  sayLifts(liftsOf()),
  props.question.summary,
  ...options.value.flatMap((option) => [option.name, ...sayTerms(option.figure ? [option.figure] : []), option.note]),
  ...answers.value.map((answer) => answer.label),
  button.value,
])
watch(
  () => props.question.id,
  () => (tooMany.value = ''),
)

function choose(choice: string) {
  tooMany.value = ''
  emit('answer', { motion_id: props.question.id, choice })
}

function tick({ code }: Option) {
  if (elects.value && isSecondTap(props.question.id + code)) return // it would take the tick away again
  const codes = tickOption(props.question, ticked.value, code)
  tooMany.value = codes ? '' : code
  if (!codes) return
  emit('answer', codes.length ? { motion_id: props.question.id, choice: 'agree', options: codes } : undefined)
}

const showDetails = ({ code }: Option) => go('motion/option', { id: props.voteId, question: props.question.id, code })
const showText = () => go('text/index', { motion: props.voteId, question: props.question.id })
</script>
<template>
  <Screen :title="title" :who="who" :aloud="aloud" :step="question.id" :inner="inner" @back="emit('back')">
    <view v-if="count > 1" class="way short">
      <view v-for="n in count" :key="n" :class="['mark', n <= index + 1 ? 'on' : '']" />
    </view>
    <view class="ask phrased">{{ phrases(question.question) }}</view>
    <HoldNote :hold="hold" open />
    <LiftCost v-for="lift in liftsOf()" :key="lift.plan_id" :lift="lift" />
    <view v-if="question.summary" class="lead plain text">{{ question.summary }}</view>
    <view v-if="listed">
      <view v-for="option in options" :key="option.code" :class="['option', option.code === tooMany ? 'refused' : '']">
        <view class="option-choice">
          <ChoiceButton
            :label="option.name"
            :note="option.note"
            :many="elects"
            :on="ticked.includes(option.code)"
            @choose="tick(option)"
          >
            <view v-if="option.figure" class="option-figure">
              <view class="small">{{ option.figure.name }}</view>
              <view class="option-sum">{{ option.figure.value }}</view>
            </view>
          </ChoiceButton>
        </view>
        <button
          v-if="option.detail"
          class="option-details"
          :aria-label="`${elects ? '介绍' : '详情'}：${option.name}`"
          @click="showDetails(option)"
        >
          {{ elects ? '介绍' : '详情' }}
        </button>
      </view>
      <ChoiceButton
        v-for="answer in answers"
        :key="answer.choice"
        :label="answer.label"
        :note="answer.note"
        :on="mark?.choice === answer.choice"
        @choose="choose(answer.choice)"
      />
    </view>
    <LiftSite
      v-for="lift in drawnOptions"
      :key="lift.option"
      :plan-id="lift.plan_id"
      :name="lift.title"
      :drawings="lift.drawing_ids"
    />
    <button v-if="hasMoreText" class="more" @click="showText">看这一题的全文 ›</button>
    <slot />
    <template #foot>
      <view v-if="listed" :class="['ticks', tooMany ? 'full' : '']" role="status">
        <view class="strong">{{ status[0] }}</view>
        <view>{{ status[1] }}</view>
      </view>
      <view v-else class="answers">
        <ChoiceButton
          v-for="answer in answers"
          :key="answer.choice"
          :label="answer.label"
          :note="answer.note"
          :on="mark?.choice === answer.choice"
          @choose="choose(answer.choice)"
        />
      </view>
      <button :class="['do', mark ? '' : 'off']" @click="mark && emit('next')">{{ button }}</button>
    </template>
  </Screen>
</template>
