<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import AssemblyAgenda from '../assemblies/AssemblyAgenda.vue'
import AssemblyResult from '../assemblies/AssemblyResult.vue'
import { hasQuestions } from '../assemblies/questions'
import ChecklistCard from '../checklist/ChecklistCard.vue'
import DoubtList from '../doubts/DoubtList.vue'
import ResultDoubts from '../doubts/ResultDoubts.vue'
import EndingList from '../endings/EndingList.vue'
import FileLinks from '../parts/FileLinks.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import StepBar from '../parts/StepBar.vue'
import PhoneOffer from '../phones/PhoneOffer.vue'
import { isPoll } from '../polls/poll'
import PollPage from '../polls/PollPage.vue'
import ReachTab from '../reach/ReachTab.vue'
import { isSealWaiting } from '../seal/matters'
import NotReadyCard from '../seal/NotReadyCard.vue'
import PaperStatements from '../seal/PaperStatements.vue'
import UnreleasedNote from '../system/UnreleasedNote.vue'
import { daysLeft, fullDay, fullDayAndTime } from '../words'
import DecisionState from './DecisionState.vue'
import MotionActions from './MotionActions.vue'
import MotionHold from './MotionHold.vue'
import MotionProgress from './MotionProgress.vue'
import MotionResult from './MotionResult.vue'
import MotionTurnout from './MotionTurnout.vue'
import RollCorrections from './RollCorrections.vue'
import { loadCounted } from './tally'

const props = defineProps<{ id: string }>()
const route = useRoute()
const router = useRouter()

const page = useQuery(async () => {
  const counted = await loadCounted(props.id)
  const { assembly_id } = counted.motion
  return assembly_id ? void (await router.replace({ path: '/motions/' + assembly_id, query: route.query })) : counted // a question is shown in its assembly
})

const motion = computed(() => page.data.value?.motion)

const readsRoll = session.member!.rights.includes('motions.conduct')
const hasTabs = computed(() => readsRoll && !!motion.value?.published_at)
const onReach = computed(() => hasTabs.value && route.query.tab === 'reach')
const STEPS = ['scheduled', 'open', 'counting', 'closed']
const steps = computed(() => {
  const m = motion.value
  if (!m) return []
  const left = daysLeft(m.closes_at)
  return [
    '草稿', fullDay(m.published_at ?? m.opens_at) + ' 公布',
    m.status === 'open' ? `投票中 · ${left > 0 ? `还有 ${left} 天` : '今天截止'}` : fullDay(m.opens_at) + ' 开始投票',
    m.closed_early ? '提前结束' : fullDay(m.closes_at) + ' 计票',
    m.sealed_at ? fullDay(m.sealed_at) + ' 已封存' : m.postponed_from ? '办完后封存' : `预计${fullDay(m.count_until)} 封存`,
  ]
})
const isRunning = computed(() => STEPS.slice(0, 3).includes(motion.value?.status ?? ''))
const sealNote = computed(() => {
  const m = motion.value
  const sealsItself = m?.status === 'counting' && !m.hold && !isSealWaiting(m)
  return sealsItself ? `没有未办完的事项，${fullDayAndTime(m.count_until)} 自动封存` : undefined
})
const now = computed(() => 1 + STEPS.indexOf(motion.value?.status ?? ''))
</script>

<template>
  <LoadState :data="page.data.value" :failed="page.failed.value" thing="这次表决" @again="page.refresh">
    <PollPage v-if="motion && isPoll(motion)" :motion="motion" :tally="page.data.value!.tally" :refresh="page.refresh" />
    <template v-else-if="motion && page.data.value">
      <PageHead :title="motion.title" :estate-id="motion.estate_id">
        <template #crumb><RouterLink to="/motions">表决</RouterLink> / {{ motion.scope.label }}</template>
        <MotionActions :motion="motion" @changed="page.refresh" />
      </PageHead>
      <DecisionState :motion="motion" />
      <p v-if="motion.status === 'cancelled'" class="told">这次表决已经取消，没有结果。</p>
      <p v-else-if="motion.hold?.reason === 'denial_open'" class="told denied" role="status">
        <b>暂缓封存</b>　有业主否认代录的票。街道或社区在“待核实”中办完否认，其他事项也都办完，才能封存。其间不能延期；已登记的纸质票照常录入、核对。
      </p>
      <MotionHold v-else-if="motion.hold" :motion="motion" :hold="motion.hold" :tally="page.data.value.tally" @changed="page.refresh" />
      <StepBar v-else :steps="steps" :now="now" />
      <NotReadyCard v-if="isSealWaiting(motion)" :class="{ below: motion.hold }" :motion="motion" :tally="page.data.value.tally" @changed="page.refresh" />
      <PaperStatements v-else class="card stated" :motion="motion" @changed="page.refresh" />
      <p v-if="page.data.value.tally.irregularities" class="told gap">{{ page.data.value.tally.irregularities.join('') }}</p>
      <ResultDoubts v-if="page.data.value.tally.doubts" :motion="motion" :doubts="page.data.value.tally.doubts" />
      <DoubtList :motion-id="motion.id" @changed="page.refresh" />
      <nav v-if="hasTabs" class="tabs" aria-label="本次表决">
        <RouterLink :to="{ query: {} }" :class="{ on: !onReach }" :aria-current="!onReach">概况</RouterLink>
        <RouterLink :to="{ query: { tab: 'reach' } }" :class="{ on: onReach }" :aria-current="onReach">
          通知与送达
        </RouterLink>
      </nav>
      <!-- Once the vote has ended, the checklist is a record of how the owners were told. -->
      <ChecklistCard v-if="isRunning !== onReach" :id="motion.id" :version="motion" :note="sealNote" :shown-matters="isSealWaiting(motion) ? motion.open_matters : undefined" @changed="page.refresh" />
      <PhoneOffer v-if="['scheduled', 'open'].includes(motion.status)" :estate-id="motion.estate_id" :scope="motion.scope" />
      <ReachTab v-if="onReach" :motion="motion" @changed="page.refresh" />
      <AssemblyResult v-else-if="motion.status === 'closed' && hasQuestions(motion)" :motion="motion" :tally="page.data.value.tally" @changed="page.refresh" />
      <MotionResult v-else-if="motion.status === 'closed'" :motion="motion" :tally="page.data.value.tally" />
      <MotionProgress v-else-if="motion.status !== 'cancelled'" :motion="motion" :tally="page.data.value.tally" @changed="page.refresh">
        <AssemblyAgenda v-if="hasQuestions(motion)" :motion="motion" :tally="page.data.value.tally" @changed="page.refresh" />
      </MotionProgress>
      <template v-if="!onReach">
        <MotionTurnout v-if="motion.status === 'closed'" :tally="page.data.value.tally" :closes-at="motion.closes_at" />
        <EndingList v-if="motion.status === 'closed'" class="endings" :of="motion.id" @changed="page.refresh" />
        <RollCorrections v-if="readsRoll" :id="motion.id" :estate-id="motion.estate_id" :changes="motion.registry_changes" :there="motion.waiting?.roll_corrections ?? 0" :open="isRunning" @changed="page.refresh" />
        <p v-if="motion.file_ids?.length" class="hint"><FileLinks :paths="motion.file_ids.map((file) => `/api/v1/staff/motions/${id}/files/${file}`)" words="附件" /></p>
        <p v-if="motion.silence_rule" class="hint">从多数规则（仅供参考）：《{{ motion.silence_rule.rule }}》{{ motion.silence_rule.clause }}，“{{ motion.silence_rule.quote }}”</p>
        <UnreleasedNote v-if="motion.allowed.includes('print_papers')" />
      </template>
    </template>
  </LoadState>
</template>

<style scoped>
.tabs { padding: 0 0 10px; border: 0; }
.steps + .tabs { margin-top: -6px; }
.denied, .stated { margin-bottom: 16px; }
.endings, .below { margin-top: 16px; }
</style>
