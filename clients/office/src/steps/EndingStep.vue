<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import AssemblyResult from '../assemblies/AssemblyResult.vue'
import { hasQuestions } from '../assemblies/questions'
import PostResultButton from '../motions/PostResultButton.vue'
import ResultVerdict from '../motions/ResultVerdict.vue'
import type { Tally } from '../motions/tally'
import { isSealWaiting } from '../seal/matters'
import NotReadyCard from '../seal/NotReadyCard.vue'
import PaperStatements from '../seal/PaperStatements.vue'
import { count, fullDayAndTime } from '../words'
import { isPoll, type Motion } from '../polls/poll'
import PollExtension from '../polls/PollExtension.vue'
import StepCard from './StepCard.vue'
import SealChoice from './SealChoice.vue'

// The last step: what the seal waits for, then the seal, then the result and its posting. The slot is its last line.
const props = defineProps<{
  number?: number
  motion: Motion
  tally: Tally
  totals?: Schema['OwnTotals']
  hasWarnings: boolean
  isOpened: boolean
}>()
defineEmits<{ open: []; changed: [] }>()
const may = (deed: Motion['allowed'][number]): boolean => props.motion.allowed.includes(deed)
const isWaiting = computed(() => isSealWaiting(props.motion))
const isSealed = computed(() => props.motion.status === 'closed')
const mayEnd = computed(() => props.motion.status === 'counting' && !props.motion.hold && may('close'))
const mayExtend = computed(() => mayEnd.value && may('extend'))

const heading = computed((): { title: string; detail: string } => {
  const { status, hold, closes_at: closesAt, count_until: countUntil, sealed_at: sealedAt, uncounted } = props.motion
  if (isSealed.value)
    return { title: '已出结果', detail: sealedAt ? fullDayAndTime(sealedAt) + ' 办结，不能再改。' : '' }
  if (isWaiting.value)
    return { title: '还不能出结果', detail: props.motion.open_matters!.map((matter) => matter.message).join('；') }
  if (hold) return { title: '出结果', detail: '街道处理暂缓后办理' }
  if (status !== 'counting') return { title: '出结果', detail: fullDayAndTime(closesAt) + ' 截止后办理' }
  const isUnfinished = !!(uncounted?.typed || uncounted?.declared || uncounted?.answers)
  if (isUnfinished || !may('close')) return { title: '已截止，正在计票', detail: '社区办完计票，就出结果。' }
  const lacking = props.tally.shortfall?.quorum_heads
  const byClock = `到${fullDayAndTime(countUntil)} 还未办理，将自动出结果。`
  if (uncounted?.none_typed) return { title: '已截止，先录入征询表', detail: byClock }
  if (!lacking) return { title: '已截止，可以出结果', detail: byClock }
  return { title: `已截止，还差 ${count(lacking)} 户`, detail: (mayExtend.value ? '请延长或出结果。' : '') + byClock }
})
const wayIn = computed((): string => {
  if (isWaiting.value) return mayExtend.value ? '查看或延长' : '查看'
  if (!mayEnd.value) return ''
  return mayExtend.value ? '延长或出结果' : '去出结果'
})
</script>

<template>
  <NotReadyCard
    v-if="isWaiting && isOpened"
    :motion="motion"
    :tally="tally"
    :number="number"
    @changed="$emit('changed')"
  >
    <PollExtension v-if="mayExtend" :motion="motion" :tally="tally" is-quiet @extended="$emit('changed')" />
  </NotReadyCard>
  <StepCard v-else :number="number" v-bind="heading" :is-opened="isOpened && (isSealed || mayEnd)">
    <template v-if="wayIn && !isOpened" #aside>
      <button class="link" @click="$emit('open')">{{ wayIn }}</button>
    </template>
    <template v-if="isSealed">
      <div v-if="!hasQuestions(motion)">
        <ResultVerdict :tally="tally" :heads-only="isPoll(motion)" without-turnout />
      </div>
      <PostResultButton :motion="motion" @posted="$emit('changed')" />
      <AssemblyResult v-if="hasQuestions(motion)" :motion="motion" :tally="tally" @changed="$emit('changed')" />
    </template>
    <SealChoice
      v-else
      :motion="motion"
      :tally="tally"
      :totals="totals"
      :has-warnings="hasWarnings"
      @extended="$emit('changed')"
      @changed="$emit('changed')"
    />
    <template #foot>
      <PaperStatements v-if="!isWaiting" class="stated" :motion="motion" @changed="$emit('changed')" />
      <slot v-if="isOpened" />
    </template>
  </StepCard>
</template>

<style scoped>
.stated {
  padding: 0 20px 14px;
}
</style>
