<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schema } from '../api/client'
import { CODES, fullDay } from '../words'
import { beginErrand, newLiftOwner, onAskedForm } from '../way/errand'
import NextStepCard from '../way/NextStepCard.vue'
import StageBar from '../way/StageBar.vue'
import { indexOfStage, LIFT_STAGES } from '../way/stages'
import LiftVote from './LiftVote.vue'
import StepDialog from './StepDialog.vue'
import type { Step } from './terms'

// A variant's stages and next step, with the forms that the step opens on this page.
const props = defineProps<{ plan: Schema['StaffLiftListBody']; way: Schema['StaffLiftWayBody']; steps: Step[] }>()
const emit = defineEmits<{ sign: []; changed: [] }>()

const codes = LIFT_STAGES.along
const stages = codes.map((code) => CODES.lift_stage[code]!)
const now = computed((): number => indexOfStage(LIFT_STAGES, props.way.stage))
const lacking = computed((): number[] => props.way.lacking.map(({ stage }) => codes.indexOf(stage)))

const owner = newLiftOwner(props.plan.id, props.plan.unit_id, props.plan.unit + '电梯')

const isVoting = ref(false)
const recorded = ref<Step>()
onAskedForm(['ask_owners'], () => (isVoting.value = true))
onAskedForm(['collect_signatures'], () => emit('sign'))
onAskedForm(['record_step'], () => {
  const { next, step_begun_on: begunOn, step_done_on: doneOn } = props.way
  const step = props.steps.find((s) => s.step === next?.target_id)
  const isInOrder = !step?.begun_on || !doneOn || step.begun_on <= doneOn
  recorded.value = step && { ...step, begun_on: step.begun_on ?? begunOn, done_on: isInOrder ? doneOn : undefined }
})
onAskedForm(
  ['check_withdrawal', 'check_revision', 'check_signatures', 'check_vouchers', 'check_settlement'],
  (code) => {
    const section = document.querySelector(`[data-check=${code}]`)
    section?.scrollIntoView({ block: 'center' })
    section?.querySelector('button')?.focus()
  },
)

/** The vote is drafted on another page, which then leads on. */
function leadOn(): void {
  if (props.way.next) beginErrand(owner, props.way.next)
}
</script>

<template>
  <StageBar v-if="way.stage !== 'given_up'" :stages="stages" :now="now" :since="way.since" :lacking="lacking" />
  <section v-else class="card ended">
    <h2>“{{ plan.title }}”已撤回</h2>
    <p class="soft">仍要加装电梯的，请点“更多”里的“新增方案”。</p>
  </section>
  <NextStepCard v-if="way.next" :step="way.next" :owner="owner" @changed="emit('changed')" />
  <section v-else-if="way.stage === 'done'" class="card ended">
    <h2>已完成</h2>
    <p class="soft">{{ way.since ? fullDay(way.since) + '起' : '' }}没有待办的步骤，也没有应补、应退的款项。</p>
  </section>
  <p v-if="way.lacking.length" class="told ended">还缺：{{ way.lacking.map(({ message }) => message).join('；') }}。</p>
  <LiftVote v-if="isVoting" :plan="plan" @close="isVoting = false" @drafted="leadOn" @named="emit('changed')" />
  <StepDialog v-if="recorded" :id="plan.id" :step="recorded" @close="recorded = undefined" @stored="emit('changed')" />
</template>

<style scoped>
.ended {
  margin-bottom: 16px;
}
</style>
