<script setup lang="ts">
import { computed } from 'vue'
import StageBar from '../way/StageBar.vue'
import { indexOfStage, LIFT_STAGES } from '../way/stages'
import { CODES, day } from '../words'
import { describePaidHomes, hasReached, isAboutPayments } from './homes'
import type { Page } from './terms'

// A variant's nine stages, each with a few words. A click on one shows its official steps, and a second hides them.
const props = defineProps<{ page: Page; opened?: string }>()
defineEmits<{ open: [stage: string] }>()
const way = computed(() => props.page.way)

const codes = LIFT_STAGES.along
const stages = codes.map((code) => CODES.lift_stage[code]!)
const now = computed((): number => indexOfStage(LIFT_STAGES, way.value.stage))
const lacking = computed((): number[] => way.value.lacking.map(({ stage }) => codes.indexOf(stage)))
const isHeld = computed((): boolean => {
  const { next, lacking } = way.value
  const isObjected = next?.code === 'answer_objections' || lacking.some(({ code }) => code === 'objections')
  return isObjected && !hasReached(props.page, 'approval')
})

const UNDECIDED: Record<string, string> = { draft: '待发布', scheduled: '未开始', cancelled: '已取消' }
function describeVote({ plan, agreement: { verdict }, vote_statuses: votes, vote_result: result }: Page): string {
  if (verdict === 'passed' && result) return `同意 ${result.agree_heads}/${result.roll_heads} 户`
  return UNDECIDED[String(votes[plan.id!])] ?? CODES.decision_ended[verdict] ?? CODES.outcome[verdict] ?? ''
}

function describeSteps(stage: string): string {
  const steps = props.page.steps.items.filter((step) => step.stage === stage)
  const done = steps.filter((step) => step.done_on).length
  return done && done < steps.length ? `已办 ${done}/${steps.length} 项` : ''
}

const notes = computed((): string[] => {
  const { agreement, publicity_ends_on: endsOn } = props.page
  const isSigning = agreement.signed > 0 || hasReached(props.page, 'agreement')
  const byStage: Record<string, string> = {
    vote: describeVote(props.page),
    agreement: isSigning ? `${agreement.signed}/${agreement.paying} 户` : '',
    publicity: endsOn ? day(endsOn) + '期满' : '',
    payment: isAboutPayments(props.page) ? describePaidHomes(props.page) : '',
    approval: isHeld.value ? '等异议处理完' : describeSteps('approval'),
    acceptance: describeSteps('acceptance'),
  }
  return codes.map((code) => byStage[code] ?? '')
})
</script>

<template>
  <StageBar
    :stages="stages"
    :now="now"
    :since="notes[now] ? undefined : way.since"
    :lacking="lacking"
    :notes="notes"
    :held="isHeld ? codes.indexOf('approval') : undefined"
    :opened="codes.indexOf(opened ?? '')"
    @open="$emit('open', codes[$event]!)"
  />
</template>

<style scoped>
.ladder {
  margin: -2px 0 10px;
}
</style>
