<script setup lang="ts">
import { computed, ref } from 'vue'
import { beginErrand, newLiftOwner, onAskedForm } from '../way/errand'
import NextStepCard from '../way/NextStepCard.vue'
import { fullDay } from '../words'
import LiftPublicity from './LiftPublicity.vue'
import LiftVote from './LiftVote.vue'
import StepDialog from './StepDialog.vue'
import type { Page, Step } from './terms'

// A variant's next step, with the forms that it opens on this page. The slot is for grey buttons.
// isQuiet: the page's green button stands below. isTyped: the strip of payments stands in the step's place.
const props = defineProps<{ page: Page; isQuiet: boolean; isTyped: boolean }>()
const emit = defineEmits<{ sign: []; changed: [] }>()
const { id = '', unit, unit_id: unitId } = props.page.plan
const owner = newLiftOwner(id, unitId, unit + '电梯')
const way = computed(() => props.page.way)
const omissions = computed((): string => way.value.lacking.map(({ message }) => message).join('；'))
const isDone = computed((): boolean => way.value.stage === 'done' && !way.value.next)

const form = ref<'vote' | 'publicity'>()
const isPressed = ref(false) // the step's own button asked for the form, and not a link from another page
const recorded = ref<Step>()
onAskedForm(['ask_owners'], () => (form.value = 'vote'))
onAskedForm(
  ['post_publicity'],
  () => (form.value = way.value.next?.code === 'post_publicity' ? 'publicity' : undefined),
)
onAskedForm(['collect_signatures'], () => emit('sign'))
onAskedForm(['record_step'], () => {
  recorded.value = props.page.steps.items.find((s) => s.step === way.value.next?.target_id)
})

/** The vote is drafted on another page, which then leads on. */
function leadOn(): void {
  if (way.value.next) beginErrand(owner, way.value.next)
}
</script>

<template>
  <section v-if="way.stage === 'given_up'" class="card one-line ended">
    <h2>“{{ page.plan.title }}”已撤回</h2>
    <p class="soft">仍要加装电梯的，请点“更多”里的“新增方案”。</p>
  </section>
  <NextStepCard
    v-if="way.next && !isTyped"
    :step="way.next"
    :owner="owner"
    :class="{ quiet: isQuiet }"
    @pressed="isPressed = true"
    @changed="emit('changed')"
  >
    <slot />
  </NextStepCard>
  <section v-else-if="isDone" class="card one-line ended">
    <h2>{{ way.stage_name }}{{ omissions ? '，记录不全' : '' }}</h2>
    <p v-if="omissions" class="soft">
      账已结清，还缺：{{ omissions }}。
      <RouterLink :to="{ query: { ...$route.query, do: 'steps' } }" replace>补登手续</RouterLink>
    </p>
    <p v-else class="soft">{{ way.since ? fullDay(way.since) + '起' : '' }}没有待办的步骤，也没有应补、应退的款项。</p>
  </section>
  <p v-if="omissions && !isDone" class="told lacking-line">还缺：{{ omissions }}。</p>
  <LiftVote
    v-if="form === 'vote'"
    :plan="page.plan"
    :drafts-at-once="isPressed"
    @close="form = undefined"
    @drafted="leadOn"
    @named="emit('changed')"
  />
  <LiftPublicity
    v-if="form === 'publicity'"
    :id="id"
    :unit-id="unitId"
    @close="form = undefined"
    @changed="emit('changed')"
  />
  <StepDialog v-if="recorded" :id="id" :step="recorded" @close="recorded = undefined" @stored="emit('changed')" />
</template>

<style scoped>
.ended a {
  text-decoration: underline;
}
.lacking-line {
  padding: 3px 20px;
}
.quiet > :deep(.go) {
  border-color: var(--none);
  background: var(--surface);
  color: var(--ink);
}
</style>
