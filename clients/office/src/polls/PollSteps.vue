<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import type { Tally } from '../motions/tally'
import { loadReceipts } from '../papers/receipts'
import LoadState from '../parts/LoadState.vue'
import { countMatter, isSealWaiting } from '../seal/matters'
import NotReadyCard from '../seal/NotReadyCard.vue'
import PaperStatements from '../seal/PaperStatements.vue'
import { onAskedForm } from '../way/errand'
import { count, fullDay, fullDayAndTime } from '../words'
import type { Motion } from './poll'
import PollEnding from './PollEnding.vue'
import PollEntry from './PollEntry.vue'
import PollExtension from './PollExtension.vue'
import PollPosting from './PollPosting.vue'
import PollResult from './PollResult.vue'
import PollStep from './PollStep.vue'
import PollTurnout from './PollTurnout.vue'
import StepColumns from './StepColumns.vue'

// A willingness poll is post, enter, result. One step is opened; who takes part stands beside them.
const props = defineProps<{ motion: Motion; tally: Tally; refresh: () => Promise<void> }>()
const STEPS: Record<string, number> = { post_notice: 1, enter_papers: 2, seal: 3 }
const SHOWN_ELSEWHERE = ['denial_open', 'doubt_open', 'answers_waiting', 'papers_unentered']
const MOST_HOMES = 4
const router = useRouter()
const conducts = session.member!.rights.includes('motions.conduct')
const entry = ref<InstanceType<typeof PollEntry>>()
const chosen = ref(0)
const isExtended = ref(false)
const shownVoter = ref<string>()
onAskedForm(Object.keys(STEPS), (code) => (chosen.value = STEPS[code]!))

async function loadWork({ id, status }: Motion) {
  if (!conducts) return { lines: [], papers: [], receipts: [], totals: undefined }
  const params = { path: { id } }
  const [checklist, entries, receipts, preflight] = await Promise.all([
    want(api.GET('/api/v1/staff/checklists/{id}', { params })),
    want(api.GET('/api/v1/staff/motions/{id}/entries', { params })),
    status === 'counting' ? loadReceipts(id) : [],
    status === 'counting' ? want(api.GET('/api/v1/staff/motions/{id}/seal-preflight', { params })) : undefined,
  ])
  return { lines: checklist.items, papers: entries.items, receipts, totals: preflight?.own_papers }
}
let loading: Promise<unknown> | undefined
const work = useQuery(() => {
  const request = loadWork(props.motion)
  loading = request
  return request
})

/** Loads the poll again, and then its work, which follows it. */
async function reload(): Promise<void> {
  await props.refresh()
  await Promise.allSettled([loading]) // work.failed shows a refusal
}

const posting = computed(() => work.data.value?.lines.find((line) => line.code === 'post_notice'))
const warnings = computed(() => work.data.value?.lines.flatMap((line) => line.warnings ?? []) ?? [])
const isWaiting = computed(() => isSealWaiting(props.motion))
const notes = computed(() => {
  const onCard: string[] = isWaiting.value ? props.motion.open_matters!.map((matter) => matter.code) : []
  return warnings.value.filter(({ code }) => !SHOWN_ELSEWHERE.includes(code) && !onCard.includes(code))
})
const onPaper = computed(() => work.data.value?.papers.filter((p) => p.state === 'counted' && !p.accepted).length)
const typesFirst = computed((): boolean => {
  const { uncounted, hold } = props.motion
  if (uncounted?.declared || countMatter(props.motion, 'receipt_missing')) return true
  return !!uncounted?.none_typed && !uncounted.answers && !hold
})
const may = (deed: Motion['allowed'][number]): boolean => props.motion.allowed.includes(deed)
const mayEnd = computed(() => props.motion.status === 'counting' && !props.motion.hold && may('close'))

const opened = computed((): number => {
  if (props.motion.status === 'closed') return 3
  if (chosen.value === 2 && may('enter_paper')) return 2
  if (typesFirst.value && chosen.value !== 3 && may('enter_paper')) return 2
  if (mayEnd.value) return 3
  if (props.motion.hold) return 0
  if (isExtended.value || posting.value?.current) return 1
  return may('enter_paper') ? 2 : 0
})

const ending = computed((): { title: string; detail: string } => {
  const { status, hold, closes_at: closesAt, count_until: countUntil, sealed_at: sealedAt, uncounted } = props.motion
  if (status === 'closed') return { title: '结果', detail: sealedAt ? fullDay(sealedAt) + '已出结果' : '' }
  if (hold) return { title: '出结果', detail: '街道处理暂缓后办理' }
  if (status !== 'counting') return { title: '出结果', detail: fullDayAndTime(closesAt) + ' 截止后办理' }
  const lacking = props.tally.shortfall?.quorum_heads
  const byClock = `到${fullDayAndTime(countUntil)} 还未办理，将自动出结果。`
  if (uncounted?.typed || uncounted?.declared || uncounted?.answers)
    return { title: '已截止，还不能出结果', detail: '社区还有没办完的事，办完才能出结果。' }
  if (uncounted?.none_typed) return { title: '已截止，先录入征询表', detail: byClock }
  if (!lacking) return { title: '已截止，可以出结果', detail: byClock }
  return { title: `已截止，还差 ${count(lacking)} 户`, detail: (mayEnd.value ? '请延长或出结果。' : '') + byClock }
})

async function showStep(step: number, extended = false): Promise<void> {
  await reload()
  chosen.value = step
  isExtended.value = extended
}

function openEntry(): void {
  chosen.value = 2
  isExtended.value = false
}

function pickDoor(home: Schema['DoorsHome']): void {
  if (may('enter_paper')) void entry.value?.openVoter(home.voter_id)
  else void router.push('/homes/' + home.property_id)
}

const nameHomes = (homes: string[]): string =>
  homes.slice(0, MOST_HOMES).join('、') + (homes.length > MOST_HOMES ? `等 ${homes.length} 户` : '')
</script>

<template>
  <LoadState :data="work.data.value" :failed="work.failed.value" @again="work.refresh">
    <StepColumns>
      <template v-if="conducts">
        <PollPosting
          :subject="motion"
          :line="posting"
          :is-opened="opened === 1"
          :is-extended="isExtended"
          @changed="reload"
          @posted="showStep(0)"
        />
        <PollEntry
          ref="entry"
          :motion="motion"
          :papers="work.data.value!.papers"
          :receipts="work.data.value!.receipts"
          :totals="work.data.value!.totals"
          :is-opened="opened === 2"
          :reload="reload"
          @open="openEntry"
          @passed="showStep(3)"
          @shown="shownVoter = $event"
        />
      </template>
      <p v-for="note in notes" :key="note.message" class="told" :data-warning="note.code">
        {{ note.message }}<small v-if="note.homes.length">（{{ nameHomes(note.homes) }}）</small>
        <RouterLink class="mend" :to="note.link">{{ note.button }}</RouterLink>
      </p>
      <PaperStatements v-if="!isWaiting" class="card" :motion="motion" @changed="reload" />
      <NotReadyCard
        v-if="isWaiting"
        :motion="motion"
        :tally="tally"
        :number="3"
        :is-typing="opened === 2"
        @changed="reload"
      >
        <PollExtension
          v-if="mayEnd && may('extend')"
          :motion="motion"
          :tally="tally"
          is-quiet
          @extended="showStep(0, true)"
        />
      </NotReadyCard>
      <PollStep v-else :number="3" v-bind="ending" :is-opened="opened === 3">
        <template v-if="mayEnd && opened !== 3" #aside>
          <button class="link" @click="showStep(3)">{{ may('extend') ? '延长或出结果' : '去出结果' }}</button>
        </template>
        <PollResult v-if="motion.status === 'closed'" :motion="motion" :tally="tally" @changed="reload" />
        <PollEnding
          v-else
          :motion="motion"
          :tally="tally"
          :totals="work.data.value!.totals"
          :has-warnings="warnings.length > 0"
          @extended="showStep(0, true)"
          @changed="reload"
        />
      </PollStep>
      <template #turnout>
        <PollTurnout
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
}
</style>
