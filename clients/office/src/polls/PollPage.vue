<script setup lang="ts">
import { computed, onScopeDispose } from 'vue'
import { useRoute } from 'vue-router'
import { session } from '../api/session'
import DoubtList from '../doubts/DoubtList.vue'
import ResultDoubts from '../doubts/ResultDoubts.vue'
import EndingList from '../endings/EndingList.vue'
import DecisionState from '../motions/DecisionState.vue'
import EvidenceRequests from '../motions/EvidenceRequests.vue'
import MotionHold from '../motions/MotionHold.vue'
import MotionProgress from '../motions/MotionProgress.vue'
import MotionResult from '../motions/MotionResult.vue'
import MotionTurnout from '../motions/MotionTurnout.vue'
import RollCorrections from '../motions/RollCorrections.vue'
import type { Tally } from '../motions/tally'
import FileLinks from '../parts/FileLinks.vue'
import PageHead from '../parts/PageHead.vue'
import ReachTab from '../reach/ReachTab.vue'
import { count } from '../words'
import type { Motion } from './poll'
import PollActions from './PollActions.vue'
import PollDoors from './PollDoors.vue'
import PollSteps from './PollSteps.vue'

// The page of a published willingness poll. The views of an owners' vote open from 更多, as ?tab=details and reach.
// The homes that have not answered are ?tab=doors.
const props = defineProps<{ motion: Motion; tally: Tally; refresh: () => Promise<void> }>()
const STATES: Record<string, [string, string]> = {
  scheduled: ['未开始', 'none'],
  open: ['进行中', 'note'],
  counting: ['已截止', 'wait'],
  closed: ['已出结果', 'done'],
  cancelled: ['已取消', 'none'],
  held: ['暂缓', 'wait'],
}
const route = useRoute()
const { rights } = session.member!
const conducts = rights.includes('motions.conduct')

const state = computed(() => STATES[props.motion.hold ? 'held' : props.motion.status]!)
const isSealed = computed(() => props.motion.status === 'closed')
const isCancelled = computed(() => props.motion.status === 'cancelled')
const tab = computed((): string => {
  if (route.query.tab === 'reach' && conducts) return 'reach'
  if (route.query.tab === 'doors' && conducts) return 'doors'
  return route.query.tab === 'details' && !isCancelled.value ? 'details' : ''
})
const corrections = computed(() => props.motion.waiting?.roll_corrections ?? 0)
const showsRoll = computed(() => {
  const isOutdated = !!props.motion.registry_changes?.to_correct.length
  return conducts && (tab.value === 'details' || (!tab.value && (isOutdated || corrections.value > 0)))
})
const attachments = computed(() =>
  (props.motion.file_ids ?? []).map((file) => `/api/v1/staff/motions/${props.motion.id}/files/${file}`),
)

// Residents answer while the clerk is in another window.
function catchUp(): void {
  if (props.motion.status === 'open' && !session.ended) void props.refresh()
}
const awaitReturn = (): void => addEventListener('focus', catchUp, { once: true })
addEventListener('blur', awaitReturn) // a page that takes the focus as it opens has just been loaded
onScopeDispose(() => {
  removeEventListener('blur', awaitReturn)
  removeEventListener('focus', catchUp)
})
</script>

<template>
  <PageHead :title="motion.title">
    <template #crumb>
      <template v-if="rights.includes('registry.read')">
        <RouterLink to="/estates">小区</RouterLink> /
        <RouterLink :to="'/estates/' + motion.estate_id">{{ motion.scope.label }}</RouterLink>
      </template>
      <template v-else>{{ motion.scope.label }}</template>
      · {{ count(tally.roll.heads) }} 户
    </template>
    <template #tag>
      <span class="tag state" :class="state[1]">{{ state[0] }}</span>
    </template>
    <RouterLink v-if="tab" class="button" :to="{ query: {} }">回到征询</RouterLink>
    <PollActions :motion="motion" :lacks-quorum="!tally.quorum_met" @changed="refresh" />
  </PageHead>
  <DecisionState :motion="motion" />
  <p v-if="isCancelled" class="told gap">这次征询已经取消，没有结果。</p>
  <div v-else-if="motion.hold" class="gap">
    <MotionHold :motion="motion" :hold="motion.hold" :tally="tally" @changed="refresh" />
  </div>
  <p v-if="tally.irregularities" class="told gap">{{ tally.irregularities.join('') }}</p>
  <ResultDoubts v-if="tally.doubts" :motion="motion" :doubts="tally.doubts" />
  <DoubtList :motion-id="motion.id" @changed="refresh" />
  <ReachTab v-if="tab === 'reach'" :motion="motion" @changed="refresh" />
  <PollDoors v-else-if="tab === 'doors'" :motion="motion" />
  <template v-else-if="tab && isSealed">
    <MotionResult :motion="motion" :tally="tally" />
    <MotionTurnout :tally="tally" :closes-at="motion.closes_at" />
  </template>
  <MotionProgress v-else-if="tab" :motion="motion" :tally="tally" @changed="refresh" />
  <PollSteps v-else-if="!isCancelled" :motion="motion" :tally="tally" :refresh="refresh" />
  <template v-if="isSealed && !tab">
    <EvidenceRequests v-if="rights.includes('evidence.answer')" :id="motion.id" />
    <EndingList class="endings" :of="motion.id" @changed="refresh" />
  </template>
  <RollCorrections
    v-if="showsRoll"
    :id="motion.id"
    :estate-id="motion.estate_id"
    :changes="motion.registry_changes"
    :there="corrections"
    :open="!isSealed && !isCancelled"
    @changed="refresh"
  />
  <p v-if="attachments.length" class="hint"><FileLinks :paths="attachments" words="附件" /></p>
</template>

<style scoped>
.state {
  margin-left: 10px;
  font-size: 13px;
  vertical-align: 4px;
}
.gap {
  margin-bottom: 16px;
}
.endings {
  margin-top: 16px;
}
</style>
