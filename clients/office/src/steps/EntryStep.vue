<script setup lang="ts">
import { computed, nextTick, onMounted, onScopeDispose, reactive, ref, shallowRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { asRefusal, type Refusal } from '../api/refusal'
import { tick } from '../checklist/checklist'
import { attachPapers, logBatch, type Batch } from '../papers/batch'
import BatchForm from '../papers/BatchForm.vue'
import CountingDesk from '../papers/CountingDesk.vue'
import DifferentReadings from '../papers/DifferentReadings.vue'
import PaperForm, { type Entered } from '../papers/PaperForm.vue'
import { storePicture, type Picture } from '../papers/pictures'
import {
  awaitsReceipt,
  countTypedAhead,
  findLineToType,
  LOGGED_BY_STREET,
  mayLogReceipts,
  type Receipt,
} from '../papers/receipts'
import RetractDialog from '../papers/RetractDialog.vue'
import ScanDesk from '../papers/ScanDesk.vue'
import type { TypedSheet } from '../papers/sheets'
import { usePile } from '../papers/usePile'
import ActionNote from '../parts/ActionNote.vue'
import BigFigure from '../parts/BigFigure.vue'
import { countMatter } from '../seal/matters'
import { errand } from '../way/errand'
import { CODES, count, dayAndTime } from '../words'
import OwnTotals from './OwnTotals.vue'
import { findNextPoll, isPoll, paperOf, PAUSE, type Motion, type Paper } from '../polls/poll'
import TypedPapers from './TypedPapers.vue'
import StepCard from './StepCard.vue'

// The papers are typed by door or code, alone or beside their scans. An owners' vote first asks for the batch's line
// of the receipt log, and a poll does so after its close. In a poll, Page Down goes on to the next estate.
const props = defineProps<{
  number: number
  motion: Motion
  papers: Paper[]
  receipts: Receipt[]
  totals?: Schema['OwnTotals']
  isOpened: boolean
  reload: () => Promise<void>
}>()
const emit = defineEmits<{ open: []; passed: []; shown: [voterId?: string] }>()
const showsScans = defineModel<boolean>('showsScans', { required: true })
const route = useRoute()
const router = useRouter()
const { id } = props.motion
const isVote = !isPoll(props.motion)
const form = ref<InstanceType<typeof PaperForm>>()
const receiptForm = ref<InstanceType<typeof BatchForm>>()
const readings = ref<InstanceType<typeof DifferentReadings>>()
const latest = ref<Entered>()
const warned = reactive(new Set<string>())
const retracting = ref<{ voterId: string; label: string; sheet: number }>()
const isCorrecting = ref(false)
const batch = ref<Batch>() // once it is logged on this page
const isLineAsked = ref<boolean>() // where the clerk has said so herself
let pickedVoter: string | undefined // while the line is asked
const surplus = new Set<string>() // voters whose form was not among those that she counted in it
let timer = 0
onScopeDispose(() => clearTimeout(timer))

const mayEnter = computed(() => props.motion.allowed.includes('enter_paper'))
const isClosed = computed(() => props.motion.status === 'counting')
const entered = computed(() => props.papers.filter((paper) => paper.state !== 'retracted' && !paper.accepted))
const unit = computed(() => (isVote || entered.value.some((paper) => paper.sheet > 1) ? '张' : '户'))
const findPaper = (voterId: string): Paper | undefined => props.papers.find((paper) => paper.voter_id === voterId)
const unlogged = computed(() => (isClosed.value && mayEnter.value ? entered.value.filter(awaitsReceipt) : []))
const line = computed(() => findLineToType(props.receipts, props.motion))
const mayLog = computed(() => mayLogReceipts(props.motion))
const unentered = computed(() => countMatter(props.motion, 'papers_unentered'))
const lacksLine = computed((): boolean => {
  const needsLine = isVote ? !latest.value : isClosed.value
  return needsLine && !line.value && !batch.value
})
const asksFirst = computed(
  () => props.isOpened && mayLog.value && !isCorrecting.value && (isLineAsked.value ?? lacksLine.value),
)
const takesLatePapers = computed(() => isClosed.value && lacksLine.value && isLineAsked.value === false)
const isDone = computed((): boolean => {
  const { status, uncounted } = props.motion
  if (!isClosed.value) return status === 'closed'
  const isUntyped = !!uncounted?.none_typed || countMatter(props.motion, 'papers_untyped') > 0
  return !unlogged.value.length && !unentered.value && !isUntyped
})
const detail = computed((): string => {
  const { length } = entered.value
  if (asksFirst.value) return isVote ? '收回的表决票，一批登记一次，再逐张录入。' : '补录截止前收到的征询表。'
  if (picture.value) return '照着左边的照片：按数字，回车。'
  if (props.isOpened) return `照着${paperOf(props.motion)}：输门牌，回车；按数字，回车。`
  if (props.motion.status === 'scheduled') return dayAndTime(props.motion.opens_at) + ' 开始后录入'
  if (isDone.value && !length) return '没有纸质的'
  if (isVote)
    return length + unentered.value ? `已录入 ${count(length)}/${count(length + unentered.value)} 张` : '还没有录入'
  const waiting = entered.value.filter((paper) => paper.state === 'unconfirmed').length
  return `已录入 ${length} ${unit.value}` + (waiting ? `，其中 ${waiting} ${unit.value}没有计入` : '')
})
const progress = computed((): { label: string; value: number } => {
  const sheets = isVote && unentered.value ? (line.value?.sheets ?? 0) : 0
  if (sheets < unentered.value || !sheets) return { label: '已录入', value: entered.value.length }
  return { label: `这一批 ${count(sheets)} 张，已录入`, value: sheets - unentered.value }
})

const few = computed((): number => {
  if (unlogged.value.length || showsScans.value) return 1
  return isVote ? 2 : 3
})

const pile = reactive(usePile(id))
const isByDoor = ref(false) // a paper that was picked takes no picture of the pile
const picture = computed(() => (showsScans.value && !isByDoor.value ? pile.current : undefined))
watch([() => !!pile.current, () => props.isOpened], ([hasPictures, isOpened]) => {
  if (hasPictures && isOpened) showsScans.value = true
})
watch(
  () => pile.sorted,
  () => (isByDoor.value = false),
)
watch(
  () => picture.value?.pages[0]!.source,
  () => {
    // It goes up while the clerk reads it. Saving tries again, and reports a failure.
    if (picture.value) void Promise.allSettled([storePicture(picture.value)])
    if (!isByDoor.value) void nextTick(() => form.value?.clear())
  },
)

const leadsOn = computed(() => props.isOpened && !isVote)
const next = useQuery(async () => (leadsOn.value ? findNextPoll(id) : null))

function noteEntry(paper: Entered, withPicture?: Picture): void {
  latest.value = paper
  if (paper.warnings.length) warned.add(paper.voterId)
  else warned.delete(paper.voterId)
  isCorrecting.value = false
  isByDoor.value = false
  void readings.value?.refresh()
  if (withPicture) pile.finish(withPicture, paper.voterId)
  const isSurplus = !!batch.value && paper.waits.receipt_missing && !paper.waits.late
  if (isSurplus && !isVote) surplus.add(paper.voterId)
  clearTimeout(timer)
  timer = window.setTimeout(catchUp, PAUSE)
}

function noteShown(voterId?: string): void {
  if (voterId) emit('open') // it stays open when the vote closes meanwhile
  emit('shown', voterId)
}

function putAside(): void {
  if (picture.value) pile.putAside()
  isCorrecting.value = false
  isByDoor.value = false
  void form.value?.clear()
}

/** A poll's batch that was larger than she said gets a further line of the same two people. */
async function logSurplus(): Promise<void> {
  const voterIds = [...surplus]
  surplus.clear()
  if (!voterIds.length) return
  await attachPapers(props.motion, await logBatch(props.motion, batch.value!, voterIds.length), voterIds)
}

const surplusRefused = shallowRef<Refusal>()
async function catchUp(): Promise<void> {
  try {
    await logSurplus()
  } catch (error) {
    surplusRefused.value = asRefusal(error) // the forms then wait in sight, and are asked for again
  }
  await props.reload()
}

/** Goes to the next estate, unless papers here still need their line of the receipt log. */
const goOn = useAction(async () => {
  clearTimeout(timer)
  if (isClosed.value || latest.value?.waits.receipt_missing) await catchUp()
  await nextTick()
  if (unlogged.value.length) return receiptForm.value?.focus()
  if (next.loading.value) await next.refresh()
  if (!next.data.value) return props.reload()
  errand.value = null
  await router.push(`/motions/${next.data.value.id}?do=enter_papers`)
})

const pass = useAction(async () => {
  await tick(id, 'enter_papers')
  emit('passed')
})

/** Empties the form first, so that the next door can be typed while the page loads. */
async function resume(): Promise<void> {
  isCorrecting.value = false
  isByDoor.value = false
  await form.value?.clear()
  await props.reload()
}

async function beginTyping(): Promise<void> {
  isLineAsked.value = false
  await nextTick()
  await (pickedVoter ? form.value?.openVoter(pickedVoter) : form.value?.clear())
  pickedVoter = undefined
}

/** Stores a batch's line. Keys that are typed meanwhile wait for its first paper. */
async function saveBatch(store: () => Promise<Batch | undefined>): Promise<void> {
  const field = document.activeElement as HTMLElement
  field.blur()
  if (!unlogged.value.length) emit('open') // a line for typed papers may finish the step
  await form.value!.holdDuring(async () => {
    try {
      batch.value = await store()
    } catch (error) {
      field.focus()
      throw error
    }
    surplusRefused.value = undefined
    await props.reload()
    await beginTyping()
  })
}

const retract = useAction(async (voterId: string, sheet: number) => {
  const params = { path: { id, voter_id: voterId } }
  const body = { reason: '录错户了', sheet }
  await want(api.POST('/api/v1/staff/motions/{id}/ballots/{voter_id}/retraction', { params, body }))
  await resume()
})

function takeBack(voterId: string, label: string, { sheet, accepted }: TypedSheet): void {
  if (accepted)
    retracting.value = { voterId, label, sheet } // that cannot be entered again
  else void retract.run(voterId, sheet)
}

/** Opens a door that was picked. With `sheet` it is that sheet's correction; a door that has a paper asks otherwise. */
async function openVoter(voterId: string, sheet?: number | 'pending'): Promise<void> {
  isCorrecting.value = entered.value.some((paper) => paper.voter_id === voterId) || !!findPaper(voterId)?.accepted
  isByDoor.value = true
  emit('open')
  await nextTick()
  if (asksFirst.value) pickedVoter = voterId
  else if (sheet) await form.value?.correct(voterId, sheet)
  else await form.value?.openVoter(voterId)
}
onMounted(() => typeof route.query.voter === 'string' && mayEnter.value && openVoter(route.query.voter))
defineExpose({ openVoter })
</script>

<template>
  <StepCard :number="number" :title="'录入' + paperOf(motion)" :detail="detail" :is-done="isDone" :is-opened="isOpened">
    <template #aside>
      <button v-if="mayEnter && motion.uncounted?.none_typed" :disabled="pass.busy.value" @click="pass.run">
        没有纸质的
      </button>
      <p v-if="isOpened" class="n">
        <BigFigure size="small" v-bind="progress" :unit="unit" />
        <small class="links">
          <button v-if="picture" class="link" @click="putAside">跳过这张</button>
          <button v-if="showsScans" class="link" @click="showsScans = false">收起照片</button>
          <button v-if="isVote && mayLog && !asksFirst" class="link" @click="isLineAsked = true">登记下一批</button>
        </small>
      </p>
      <button v-else-if="mayEnter" class="link" @click="emit('open')">
        {{ isClosed ? '补录截止前收到的' : '去录入' }}
      </button>
    </template>
    <CountingDesk :is-off="!showsScans">
      <template #paper="{ band }"><ScanDesk :pile="pile" :picture="picture" :band="band" /></template>
      <DifferentReadings
        v-if="motion.paper_check === 'double'"
        ref="readings"
        :motion-id="id"
        @correct="openVoter($event, 'pending')"
      />
      <template v-if="asksFirst">
        <BatchForm
          ref="receiptForm"
          :motion="motion"
          :papers="unlogged"
          :typed-ahead="isVote ? countTypedAhead(motion, receipts, papers) : 0"
          :takes-focus="!latest || isLineAsked"
          :save="saveBatch"
          @keydown.page-down.prevent="isVote || goOn.run()"
        >
          <button type="button" class="link skip" @click="beginTyping">
            {{ line ? '返回录入' : isClosed ? '录入截止后才交来的' : '先录入，以后补登' }}
          </button>
        </BatchForm>
        <p v-if="next.data.value" class="n">
          <button class="link" @click="goOn.run">下一个小区：{{ next.data.value.scope.label }}</button>
          <span class="key-cap">PgDn</span>
        </p>
      </template>
      <p v-if="!mayLog && !line" class="told">{{ LOGGED_BY_STREET }}</p>
      <p v-else-if="takesLatePapers" class="soft">
        截止后才交来的，请选“无效”，原因选“{{ CODES.invalid_reason.late }}”。
      </p>
      <PaperForm
        v-show="!asksFirst"
        ref="form"
        plain
        :is-poll="!isVote"
        :motion-id="id"
        :picture="picture"
        :receipt="line?.id ?? ''"
        :receipts="receipts.filter((one) => !one.struck)"
        :go-on="isVote ? undefined : goOn.run"
        @entered="noteEntry"
        @shown="noteShown"
        @aside="putAside"
      >
        <template #correction="{ voterId, label, sheet }">
          <small v-if="sheet.own_acceptance" class="soft">（您计入的，要撤回须由同事办理）</small>
          <button
            v-else-if="motion.paper_check === 'single'"
            type="button"
            class="link"
            @click="takeBack(voterId, label, sheet)"
          >
            {{ sheet.accepted ? '计错了' : '录错户了' }}，撤回
          </button>
          <small v-else class="soft">（录错户的，请同事核对时撤回）</small>
        </template>
        <template v-if="next.data.value" #idle>
          <button type="button" class="link" @click="goOn.run">下一个小区：{{ next.data.value.scope.label }}</button>
          <span class="key-cap">PgDn</span>
        </template>
      </PaperForm>
      <p v-for="warning in latest?.warnings" :key="warning" class="told" role="alert">
        {{ latest!.label }}：{{ warning }}
      </p>
      <ActionNote :refused="retract.refused.value" :done="retract.done.value">
        已撤回，请按正确的门牌重新录入。
      </ActionNote>
      <ActionNote :refused="surplusRefused ?? goOn.refused.value ?? next.failed.value" />
      <OwnTotals v-if="entered.length" :totals="totals" />
      <TypedPapers :papers="entered" :few="few" :is-vote="isVote" :unit="unit" :warned="warned" @correct="openVoter" />
    </CountingDesk>
    <template #foot>
      <ActionNote :refused="pass.refused.value" />
      <BatchForm
        v-if="isOpened && unlogged.length && mayLog && !asksFirst"
        ref="receiptForm"
        class="after"
        :motion="motion"
        :papers="unlogged"
        :logged="line"
        :save="saveBatch"
      />
      <RetractDialog
        v-if="retracting"
        :motion-id="id"
        v-bind="retracting"
        is-accepted
        @close="retracting = undefined"
        @retracted="resume"
      />
    </template>
  </StepCard>
</template>

<style scoped>
.after {
  padding: 10px 20px 14px;
  background: var(--wait-soft);
}
.skip {
  margin-left: auto;
}
.links {
  display: flex;
  justify-content: flex-end;
  gap: 14px;
  font-size: 13px;
}
.n .key-cap {
  margin-left: 6px;
}
</style>
