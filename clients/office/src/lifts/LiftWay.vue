<script setup lang="ts">
import { computed, ref } from 'vue'
import { CODES, day, fullDay } from '../words'
import { beginErrand, newLiftOwner, onAskedForm } from '../way/errand'
import NextStepCard from '../way/NextStepCard.vue'
import StageBar from '../way/StageBar.vue'
import { indexOfStage, LIFT_STAGES } from '../way/stages'
import LiftVote from './LiftVote.vue'
import StepDialog from './StepDialog.vue'
import type { Page, Step } from './terms'

// A variant's stages and next step, with the forms that the step opens on this page. The slot is for grey buttons.
// isQuiet: the page's green button is in the view below.
const props = defineProps<{ page: Page; isQuiet: boolean }>()
const emit = defineEmits<{ sign: []; changed: [] }>()
const { id = '', unit, unit_id: unitId } = props.page.plan
const owner = newLiftOwner(id, unitId, unit + '电梯')
const way = computed(() => props.page.way)

const codes = LIFT_STAGES.along
const stages = codes.map((code) => CODES.lift_stage[code]!)
const now = computed((): number => indexOfStage(LIFT_STAGES, way.value.stage))
const lacking = computed((): number[] => way.value.lacking.map(({ stage }) => codes.indexOf(stage)))
const omissions = computed((): string => way.value.lacking.map(({ message }) => message).join('；'))
const isDone = computed((): boolean => way.value.stage === 'done' && !way.value.next)
const isHeld = computed(
  () =>
    (way.value.next?.code === 'answer_objections' || way.value.lacking.some(({ code }) => code === 'objections')) &&
    now.value < codes.indexOf('approval'),
)

const UNDECIDED: Record<string, string> = { draft: '待发布', scheduled: '未开始', cancelled: '已取消' }
const notes = computed((): Record<number, string> => {
  const { agreement, vote_statuses: votes, publicity_ends_on: endsOn } = props.page
  const outcome = CODES.decision_ended[agreement.verdict] ?? CODES.outcome[agreement.verdict]
  return {
    [codes.indexOf('vote')]: UNDECIDED[String(votes[id])] ?? outcome ?? '',
    [codes.indexOf('publicity')]: endsOn ? day(endsOn) + '期满' : '',
    [codes.indexOf('approval')]: isHeld.value ? '等异议处理完' : '',
  }
})

const isVoting = ref(false)
const recorded = ref<{ step: Step; proposed: { begun_on: string; done_on: string } }>()
onAskedForm(['ask_owners'], () => (isVoting.value = true))
onAskedForm(['collect_signatures'], () => emit('sign'))
onAskedForm(['record_step'], () => {
  const { next, step_begun_on: begunOn, step_done_on: doneOn } = way.value
  const step = props.page.steps.items.find((s) => s.step === next?.target_id)
  const isInOrder = !step?.begun_on || !doneOn || step.begun_on <= doneOn
  const proposed = { begun_on: step?.begun_on ?? begunOn ?? '', done_on: (isInOrder && doneOn) || '' }
  recorded.value = step && { step, proposed }
})

/** The vote is drafted on another page, which then leads on. */
function leadOn(): void {
  if (way.value.next) beginErrand(owner, way.value.next)
}
</script>

<template>
  <StageBar
    v-if="way.stage !== 'given_up'"
    :stages="stages"
    :now="now"
    :since="way.since"
    :lacking="lacking"
    :notes="notes"
    :held="isHeld ? codes.indexOf('approval') : undefined"
  />
  <section v-else class="card ended">
    <h2>“{{ page.plan.title }}”已撤回</h2>
    <p class="soft">仍要加装电梯的，请点“更多”里的“新增方案”。</p>
  </section>
  <NextStepCard v-if="way.next" :step="way.next" :owner="owner" :class="{ quiet: isQuiet }" @changed="emit('changed')"
    ><slot
  /></NextStepCard>
  <section v-else-if="isDone" class="card ended">
    <h2>{{ omissions ? '已完成，记录不全' : '已完成' }}</h2>
    <p v-if="omissions" class="soft">
      账已结清，还缺：{{ omissions }}。<RouterLink :to="{ query: { ...$route.query, do: 'steps' } }" replace
        >补登手续</RouterLink
      >
    </p>
    <p v-else class="soft">{{ way.since ? fullDay(way.since) + '起' : '' }}没有待办的步骤，也没有应补、应退的款项。</p>
  </section>
  <p v-if="omissions && !isDone" class="told lacking-line">还缺：{{ omissions }}。</p>
  <LiftVote v-if="isVoting" :plan="page.plan" @close="isVoting = false" @drafted="leadOn" @named="emit('changed')" />
  <StepDialog v-if="recorded" :id="id" v-bind="recorded" @close="recorded = undefined" @stored="emit('changed')" />
</template>

<style scoped>
.ladder,
.card.next-step,
.ended,
.lacking-line {
  margin-bottom: 10px;
}
.card + .card {
  margin-top: 0;
}
.card.ended {
  padding: 10px 20px;
}
.card.ended h2 + p {
  margin-top: 0;
}
.ended a {
  text-decoration: underline;
}
.lacking-line {
  padding: 3px 20px;
}
.card.next-step > :deep(header) {
  padding: 9px 20px;
}
.quiet > :deep(header .go) {
  border-color: var(--none);
  background: var(--surface);
  color: var(--ink);
}
</style>
