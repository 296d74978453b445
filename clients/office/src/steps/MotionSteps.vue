<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import MotionTurnout from '../motions/MotionTurnout.vue'
import type { Tally } from '../motions/tally'
import { isUnloggedAndUnchecked, loadReceipts } from '../papers/receipts'
import { countHomesOnPaper } from '../papers/sheets'
import LoadState from '../parts/LoadState.vue'
import HomeNames from '../seal/HomeNames.vue'
import { countMatter, findMatter } from '../seal/matters'
import UnguardedPapers from '../seal/UnguardedPapers.vue'
import { loadService } from '../service/service'
import { onAskedForm } from '../way/errand'
import { isPoll, type Motion } from '../polls/poll'
import CheckStep from './CheckStep.vue'
import EndingStep from './EndingStep.vue'
import EntryStep from './EntryStep.vue'
import PostingStep from './PostingStep.vue'
import ServingStep from './ServingStep.vue'
import VoteTurnout from './VoteTurnout.vue'
import StepColumns from './StepColumns.vue'

// A poll is post, enter, result. An owners' vote adds the delivery of its ballots and a colleague's check.
// One step is opened; who takes part stands beside them.
type Step = 'post_notice' | 'serve_homes' | 'enter_papers' | 'check_papers' | 'seal'
const props = defineProps<{ motion: Motion; tally: Tally; refresh: () => Promise<void> }>()
const SHOWN_ELSEWHERE = ['denial_open', 'doubt_open', 'unserved']
const router = useRouter()
const conducts = session.member!.rights.includes('motions.conduct')
const isVote = !isPoll(props.motion)
const isCheckedTwice = props.motion.paper_check === 'double'
const steps: Step[] = [
  'post_notice',
  ...(isVote ? ['serve_homes' as const] : []),
  'enter_papers',
  ...(isCheckedTwice ? ['check_papers' as const] : []),
  'seal',
]
const numberOf = (step: Step): number => steps.indexOf(step) + 1
const entry = ref<InstanceType<typeof EntryStep>>()
const check = ref<InstanceType<typeof CheckStep>>()
const chosen = ref<Step>()
const isExtended = ref(false)
const shownVoter = ref<string>()
const showsScans = ref(false)
onAskedForm(steps, (code) => choose(code as Step))

async function loadWork({ id, status }: Motion) {
  if (!conducts) return { lines: [], papers: [], receipts: [] }
  const params = { path: { id } }
  const needsLog = status === 'counting' || (isVote && status === 'open')
  const [checklist, entries, receipts, preflight, service] = await Promise.all([
    want(api.GET('/api/v1/staff/checklists/{id}', { params })),
    want(api.GET('/api/v1/staff/motions/{id}/entries', { params })),
    needsLog ? loadReceipts(id) : [],
    status === 'counting' && !isVote
      ? want(api.GET('/api/v1/staff/motions/{id}/seal-preflight', { params }))
      : undefined,
    isVote ? loadService(id) : undefined,
  ])
  return { lines: checklist.items, papers: entries.items, receipts, totals: preflight?.own_papers, service }
}
let loading: Promise<unknown> | undefined
const work = useQuery(() => {
  const request = loadWork(props.motion)
  loading = request
  return request
})

/** Loads the vote again, and then its work, which follows it. */
async function reload(): Promise<void> {
  await props.refresh()
  await Promise.allSettled([loading]) // work.failed shows a refusal
}

const findLine = (code: string): Schema['ChecklistLineBody'] | undefined =>
  work.data.value?.lines.find((line) => line.code === code)
const papers = computed(() => work.data.value?.papers ?? [])
const warnings = computed(() => work.data.value?.lines.flatMap((line) => line.warnings ?? []) ?? [])
const notes = computed(() => {
  const inSteps: string[] = props.motion.open_matters?.map((matter) => matter.code) ?? []
  return warnings.value.filter(({ code }) => !SHOWN_ELSEWHERE.includes(code) && !inSteps.includes(code))
})
const onPaper = computed(() => countHomesOnPaper(papers.value))
const may = (deed: Motion['allowed'][number]): boolean => props.motion.allowed.includes(deed)
const mayServe = computed(() => !!work.data.value?.service?.may_record && work.data.value.service.unserved.heads > 0)
const mayCheck = computed(() => findMatter(props.motion, 'paper_unconfirmed')?.own === false)

/** A closed poll leads to its typing while some is left. An owners' vote names all that its seal waits for. */
function findStepAfterClose(): Step | undefined {
  const { uncounted, hold, open_matters: matters } = props.motion
  const isUnfinished = !!uncounted?.declared || countMatter(props.motion, 'receipt_missing') > 0
  const isUntyped = !!uncounted?.none_typed && !uncounted.answers && !hold
  if (!isVote && may('enter_paper') && (isUnfinished || isUntyped)) return 'enter_papers'
  return matters?.length || (may('close') && !hold) ? 'seal' : undefined
}

function findStepBeforeClose(): Step | undefined {
  const { hold, status } = props.motion
  const service = work.data.value?.service
  const hasPapers = papers.value.length > 0 || !!work.data.value?.receipts.length
  if (hold || !conducts) return undefined
  if (isExtended.value) return 'post_notice'
  const typists = findMatter(props.motion, 'paper_unconfirmed')?.staff ?? []
  const isMidBatch =
    countMatter(props.motion, 'papers_unentered') > 0 && typists.some(({ id }) => id === session.member!.id)
  if (mayCheck.value && !isMidBatch) return 'check_papers'
  const isUnposted = isVote ? !hasPapers && !findLine('post_notice')?.done : findLine('post_notice')?.current
  if (isUnposted) return 'post_notice'
  const hasDelivered = service?.ways.some(({ way, heads }) => heads && way !== 'took_part' && way !== 'opened')
  const isServing = status === 'scheduled' || !(hasPapers || hasDelivered)
  if (mayServe.value && isServing) return 'serve_homes'
  return may('enter_paper') ? 'enter_papers' : undefined
}

const opened = computed((): Step | undefined => {
  const { status } = props.motion
  const isStillChecking = status === 'open' || mayCheck.value || papers.value.some(isUnloggedAndUnchecked)
  if (status === 'closed') return 'seal'
  if (chosen.value === 'serve_homes' && mayServe.value) return 'serve_homes'
  if (chosen.value === 'enter_papers' && may('enter_paper')) return 'enter_papers'
  if (chosen.value === 'check_papers' && may('check_paper') && isCheckedTwice && isStillChecking) return 'check_papers'
  if (status !== 'counting') return findStepBeforeClose()
  return chosen.value === 'seal' && conducts ? 'seal' : findStepAfterClose()
})
watch(
  opened,
  () => {
    shownVoter.value = undefined
    showsScans.value = false
  },
  { flush: 'sync' },
)
// The posted notice names the former close, however the vote was extended.
watch(
  () => Date.parse(props.motion.closes_at),
  (close, former) => {
    if (close <= former) return
    chosen.value = undefined
    isExtended.value = true
  },
)

function choose(step?: Step): void {
  chosen.value = step
  isExtended.value = false
}

async function showStep(step?: Step): Promise<void> {
  await reload()
  choose(step)
}

async function pickDoor(home: Schema['DoorsHome']): Promise<void> {
  if (opened.value === 'check_papers') await check.value?.openVoter(home.voter_id)
  else if (may('enter_paper')) await entry.value?.openVoter(home.voter_id)
  else await router.push('/homes/' + home.property_id)
}

async function openScans(): Promise<void> {
  choose('enter_papers')
  await nextTick()
  showsScans.value = true
}
onAskedForm(['enter_scans'], () => void openScans())
</script>

<template>
  <LoadState :data="work.data.value" :failed="work.failed.value" @again="work.refresh">
    <StepColumns :has-many="steps.length > 3" :is-wide="showsScans">
      <template v-if="conducts">
        <PostingStep
          :subject="motion"
          :line="findLine('post_notice')"
          :is-opened="opened === 'post_notice'"
          :is-extended="isExtended"
          @changed="reload"
          @posted="showStep()"
        />
        <ServingStep
          v-if="work.data.value!.service"
          :motion="motion"
          :service="work.data.value!.service"
          :line="findLine('serve_homes')"
          :is-opened="opened === 'serve_homes'"
          @changed="reload"
        />
        <EntryStep
          ref="entry"
          v-model:shows-scans="showsScans"
          :number="numberOf('enter_papers')"
          :motion="motion"
          :papers="papers"
          :receipts="work.data.value!.receipts"
          :totals="work.data.value!.totals"
          :is-opened="opened === 'enter_papers'"
          :reload="reload"
          @open="choose('enter_papers')"
          @passed="showStep('seal')"
          @shown="shownVoter = $event"
        />
        <CheckStep
          v-if="isCheckedTwice"
          ref="check"
          v-model:shows-scans="showsScans"
          :number="numberOf('check_papers')"
          :motion="motion"
          :papers="papers"
          :is-opened="opened === 'check_papers'"
          :reload="reload"
          @open="choose('check_papers')"
          @shown="shownVoter = $event"
        />
      </template>
      <p v-for="note in notes" :key="note.message" class="told" :data-warning="note.code">
        {{ note.message }}<small v-if="note.homes.length">（<HomeNames :homes="note.homes" unit="户" />）</small>
        <RouterLink class="mend" :to="note.link">{{ note.button }}</RouterLink>
      </p>
      <EndingStep
        :number="conducts ? numberOf('seal') : undefined"
        :motion="motion"
        :tally="tally"
        :totals="work.data.value!.totals"
        :has-warnings="warnings.length > 0"
        :is-opened="opened === 'seal'"
        @open="showStep('seal')"
        @changed="reload"
      >
        <UnguardedPapers
          v-if="isVote"
          :motion="motion"
          :papers="papers"
          :spot-checked-at="findLine('tell_owners')?.ticked_at"
        />
      </EndingStep>
      <MotionTurnout v-if="!conducts" :tally="tally" />
      <template #turnout>
        <VoteTurnout
          v-if="!showsScans"
          :motion="motion"
          :tally="tally"
          :on-paper="conducts ? onPaper : undefined"
          :voter-id="shownVoter"
          @pick="pickDoor"
        />
      </template>
    </StepColumns>
  </LoadState>
</template>

<style scoped>
.mend {
  margin-left: 8px;
  text-decoration: underline;
  white-space: nowrap;
}
</style>
