<script setup lang="ts">
import { computed, watch } from 'vue'
import { writeCount } from '../api/client'
import { session } from '../api/session'
import LineIcon from '../parts/LineIcon.vue'
import { errand, newEstateOwner } from '../way/errand'
import NextStepCard from '../way/NextStepCard.vue'
import PassOverButton from '../way/PassOverButton.vue'
import StageBar from '../way/StageBar.vue'
import { ESTATE_STAGES, indexOfStage } from '../way/stages'
import { CODES, fullDay } from '../words'
import StageGaps from './StageGaps.vue'
import type { Project } from './writes'

// The estate's stages as this project's facts give them, the next step, and what is lacking or late.
const props = defineProps<{ project: Project }>()
const emit = defineEmits<{ ask: [code: string]; changed: [] }>()
const STAGES = ESTATE_STAGES.along
const way = computed(() => props.project.way!)
const owner = newEstateOwner(props.project.estate_id, props.project.estate)
const readsEstate = session.member!.rights.includes('registry.read')

// The page leads on by itself, so the bar that leads on from other pages would only repeat it.
if (errand.value?.owner.id === owner.id) errand.value = null
watch(errand, (begun) => {
  if (begun?.step.link?.startsWith('/projects/' + props.project.id)) errand.value = null
})

const mayPassOver = computed((): boolean => way.value.next?.code === 'open_collection' && way.value.next.allowed)
watch(writeCount, () => mayPassOver.value && emit('changed'))

const notes = computed((): string[] => {
  const { willingness_agreement: willingness, scheme_agreement: scheme } = props.project.consents ?? {}
  const byStage: Record<string, string | undefined> = { willingness: willingness?.words, vote: scheme?.words }
  return STAGES.map((stage) => byStage[stage] ?? '')
})

const steps = computed(() => {
  const all = props.project.steps ?? []
  const reached = all.findIndex((step) => step.step === way.value.step)
  const worthShowing = (some: typeof all) =>
    some.filter(
      (step) => step.pass_reason || step.optional?.length || step.missing.some((gap) => gap.code !== 'step_before'),
    )
  if (reached < 0) return { begun: worthShowing(all.filter((step) => step.status === 'done')), later: [] }
  return { begun: worthShowing(all.slice(0, reached + 1)), later: worthShowing(all.slice(reached + 1)) }
})
</script>

<template>
  <StageBar
    v-if="!project.stopped_on"
    :stages="STAGES.map((stage) => CODES.estate_stage[stage]!)"
    :now="indexOfStage(ESTATE_STAGES, way.stage)"
    :lacking="way.lacking_stages.map((stage) => STAGES.indexOf(stage))"
    :since="way.since"
    :notes="notes"
  />
  <p v-if="project.delays?.length" class="now-do delays" role="status">
    <b><LineIcon name="clock-alert" /> 工程超期</b>
    <span>{{ project.delays.map((delay) => delay.message).join('；') }}。</span>
  </p>
  <NextStepCard v-if="way.next" class="next" :step="way.next" :owner="owner" @changed="$emit('changed')">
    <PassOverButton v-if="mayPassOver" :scheme-id="way.next.target_id!" />
  </NextStepCard>
  <section v-else-if="way.stage === 'done'" class="card ended" aria-label="下一步">
    <h2>
      已完成 <small v-if="way.since">{{ fullDay(way.since) }}</small>
    </h2>
    <RouterLink v-if="readsEstate" :to="owner.home">回到{{ owner.name }}</RouterLink>
  </section>
  <section v-if="steps.begun.length || steps.later.length" class="card" aria-label="还缺">
    <h2>还缺</h2>
    <StageGaps
      v-for="step in steps.begun"
      :key="step.step"
      :step="step"
      :name="way.step_names[step.step]!"
      :allowed="project.allowed ?? []"
      @ask="$emit('ask', $event)"
    />
    <details v-if="steps.later.length">
      <summary>以后各阶段要备齐的</summary>
      <StageGaps
        v-for="step in steps.later"
        :key="step.step"
        :step="step"
        :name="way.step_names[step.step]!"
        :allowed="project.allowed ?? []"
        @ask="$emit('ask', $event)"
      />
    </details>
  </section>
</template>

<style scoped>
.delays,
.next,
.ended {
  margin: 0 0 16px;
}
summary {
  padding: 4px 0;
  color: var(--brand);
  cursor: pointer;
}
</style>
