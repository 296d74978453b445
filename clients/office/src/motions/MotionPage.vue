<script setup lang="ts">
import { computed, onScopeDispose } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import DoubtList from '../doubts/DoubtList.vue'
import ResultDoubts from '../doubts/ResultDoubts.vue'
import EndingList from '../endings/EndingList.vue'
import PaperConflicts from '../papers/PaperConflicts.vue'
import ReceiptLog from '../papers/ReceiptLog.vue'
import FileLinks from '../parts/FileLinks.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { nounOf } from '../polls/poll'
import VoteActions from './VoteActions.vue'
import MissingHomes from './MissingHomes.vue'
import MotionSteps from '../steps/MotionSteps.vue'
import ReachTab from '../reach/ReachTab.vue'
import { count } from '../words'
import DecisionState from './DecisionState.vue'
import EvidenceRequests from './EvidenceRequests.vue'
import MotionDetails from './MotionDetails.vue'
import MotionHold from './MotionHold.vue'
import PostingRecord from './PostingRecord.vue'
import RollCorrections from './RollCorrections.vue'
import { loadCounted } from './tally'

// The page of a published poll, owners' vote or assembly: its steps, or a view from 更多 (?tab=) in their place.
const props = defineProps<{ id: string }>()
const STATES: Record<string, [string, string]> = {
  scheduled: ['未开始', 'none'],
  open: ['进行中', 'note'],
  counting: ['已截止', 'wait'],
  closed: ['已出结果', 'done'],
  cancelled: ['已取消', 'none'],
  held: ['暂缓', 'wait'],
}
const route = useRoute()
const router = useRouter()
const { rights } = session.member!
const conducts = rights.includes('motions.conduct')
const TABS = conducts ? ['details', 'reach', 'doors', 'receipts', 'conflicts'] : ['details']

const { data, failed, refresh } = useQuery(async () => {
  const counted = await loadCounted(props.id)
  if (!counted.motion.assembly_id) return counted
  await router.replace({ path: '/motions/' + counted.motion.assembly_id, query: route.query }) // it shows its questions
  return undefined
})
const motion = computed(() => data.value!.motion)
const tally = computed(() => data.value!.tally)

const isSealed = computed(() => motion.value.status === 'closed')
const isCancelled = computed(() => motion.value.status === 'cancelled')
const state = computed(() => STATES[motion.value.hold && !isCancelled.value ? 'held' : motion.value.status]!)
const tab = computed(() => TABS.find((name) => name === route.query.tab))
const corrections = computed(() => motion.value.waiting?.roll_corrections ?? 0)
// A cancelled vote has no 各户和统计, so its roll and attachments stand on its page.
const showsRest = computed(() => (tab.value ? tab.value === 'details' : isCancelled.value))
const showsRoll = computed((): boolean => {
  const needsAct = !tab.value && corrections.value > 0
  return conducts && (showsRest.value || needsAct)
})
const attachments = computed(() =>
  (motion.value.file_ids ?? []).map((file) => `/api/v1/staff/motions/${props.id}/files/${file}`),
)

// Residents answer while the clerk is in another window.
function catchUp(): void {
  if (data.value?.motion.status === 'open' && !session.ended) void refresh()
}
const awaitReturn = (): void => addEventListener('focus', catchUp, { once: true })
addEventListener('blur', awaitReturn) // a page that takes the focus as it opens has just been loaded
onScopeDispose(() => {
  removeEventListener('blur', awaitReturn)
  removeEventListener('focus', catchUp)
})
</script>

<template>
  <LoadState :data="data" :failed="failed" thing="这次表决" @again="refresh">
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
        <span class="tag" :class="state[1]">{{ state[0] }}</span>
      </template>
      <RouterLink v-if="tab" class="button" :to="{ query: {} }">回到{{ nounOf(motion) }}</RouterLink>
      <VoteActions :motion="motion" :lacks-quorum="!tally.quorum_met" @changed="refresh" />
    </PageHead>
    <DecisionState :motion="motion" />
    <p v-if="isCancelled" class="told gap">这次{{ nounOf(motion) }}已经取消，没有结果。</p>
    <p v-else-if="motion.hold?.reason === 'denial_open'" class="told gap" role="status">
      <b>暂缓出结果</b> 有业主否认代录的票，须先核实。其间不能延期；已登记的票照常录入、核对。
    </p>
    <div v-else-if="motion.hold && !tab" class="gap">
      <MotionHold :motion="motion" :hold="motion.hold" :tally="tally" @changed="refresh" />
    </div>
    <p v-if="tally.irregularities" class="told gap">{{ tally.irregularities.join('') }}</p>
    <ResultDoubts v-if="tally.doubts" :motion="motion" :doubts="tally.doubts" />
    <DoubtList :motion-id="id" @changed="refresh" />
    <ReachTab v-if="tab === 'reach'" :motion="motion" @changed="refresh" />
    <MissingHomes v-else-if="tab === 'doors'" :motion="motion" />
    <ReceiptLog v-else-if="tab === 'receipts'" :motion="motion" :refresh="refresh" />
    <PaperConflicts v-else-if="tab === 'conflicts'" :motion="motion" @changed="refresh" />
    <MotionDetails v-else-if="tab && !isCancelled" :motion="motion" :tally="tally" @changed="refresh" />
    <MotionSteps v-else-if="!isCancelled" :motion="motion" :tally="tally" :refresh="refresh" />
    <PostingRecord v-else-if="conducts" :motion="motion" />
    <template v-if="isSealed && !tab">
      <EvidenceRequests v-if="rights.includes('evidence.answer')" :id="id" />
      <EndingList class="endings" :of="id" @changed="refresh" />
    </template>
    <RollCorrections
      v-if="showsRoll"
      :id="id"
      :estate-id="motion.estate_id"
      :changes="motion.registry_changes"
      :there="corrections"
      :open="!isSealed && !isCancelled"
      @changed="refresh"
    />
    <p v-if="attachments.length && showsRest" class="hint"><FileLinks :paths="attachments" words="附件" /></p>
  </LoadState>
</template>

<style scoped>
.gap {
  margin-bottom: 16px;
}
.endings,
.stack + :deep(.card) {
  margin-top: 16px;
}
</style>
