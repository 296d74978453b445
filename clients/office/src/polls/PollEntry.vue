<script setup lang="ts">
import { computed, nextTick, onScopeDispose, ref, shallowRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { asRefusal, type Refusal } from '../api/refusal'
import { tick } from '../checklist/checklist'
import PaperForm, { type Entered } from '../papers/PaperForm.vue'
import { awaitsReceipt, findLineToType, type Receipt } from '../papers/receipts'
import RetractDialog from '../papers/RetractDialog.vue'
import ActionNote from '../parts/ActionNote.vue'
import BigFigure from '../parts/BigFigure.vue'
import { errand } from '../way/errand'
import { dayAndTime } from '../words'
import OwnTotals from './OwnTotals.vue'
import { attachForms, logPile, type Pile } from './pile'
import { findNextPoll, type Motion, type Paper } from './poll'
import PollPapers from './PollPapers.vue'
import PollReceipt from './PollReceipt.vue'
import PollStep from './PollStep.vue'

// Step 2: the papers are typed by door, and Page Down goes on to the next estate.
const props = defineProps<{
  motion: Motion
  papers: Paper[]
  receipts: Receipt[]
  totals?: Schema['OwnTotals']
  isOpened: boolean
  reload: () => Promise<void>
}>()
const emit = defineEmits<{ open: []; passed: []; shown: [voterId?: string] }>()
const PAUSE = 250 // milliseconds without a paper, after which the page is loaded again
const router = useRouter()
const { id } = props.motion
const form = ref<InstanceType<typeof PaperForm>>()
const receiptForm = ref<InstanceType<typeof PollReceipt>>()
const latest = ref<Entered>()
const retracting = ref<{ voterId: string; label: string }>()
const isCorrecting = ref(false)
const pile = ref<Pile>() // once it is confirmed on this page
const surplus = new Set<string>() // voters whose form was not among those that she counted in it
let timer = 0
onScopeDispose(() => clearTimeout(timer))

const mayEnter = computed(() => props.motion.allowed.includes('enter_paper'))
const isClosed = computed(() => props.motion.status === 'counting')
const entered = computed(() => props.papers.filter((paper) => paper.state !== 'retracted' && !paper.accepted))
const findPaper = (voterId: string): Paper | undefined => props.papers.find((paper) => paper.voter_id === voterId)
const unlogged = computed(() => (isClosed.value && mayEnter.value ? entered.value.filter(awaitsReceipt) : []))
const line = computed(() => (isClosed.value ? findLineToType(props.receipts, props.motion) : undefined))
const pileReceipt = computed(() => line.value?.id ?? '')
const lacksLine = computed(() => isClosed.value && !pileReceipt.value && !pile.value)
const asksFirst = computed(() => props.isOpened && lacksLine.value && !isCorrecting.value)
const isDone = computed((): boolean => {
  const { status, uncounted } = props.motion
  if (!uncounted) return status === 'closed'
  return !unlogged.value.length && !uncounted.declared && !uncounted.none_typed
})
const detail = computed((): string => {
  if (asksFirst.value) return '补录截止前收到的征询表。'
  if (props.isOpened) return '照着征询表：输门牌，回车；按数字，回车。'
  if (props.motion.status === 'scheduled') return dayAndTime(props.motion.opens_at) + ' 开始后录入'
  if (isClosed.value && isDone.value && !entered.value.length) return '没有纸质的'
  const waiting = entered.value.filter((paper) => paper.state === 'unconfirmed').length
  return `已录入 ${entered.value.length} 户` + (waiting ? `，其中 ${waiting} 户没有计入` : '')
})

const isTyping = computed(() => props.isOpened)
const next = useQuery(async () => (isTyping.value ? findNextPoll(id) : null))

function noteEntry(paper: Entered): void {
  latest.value = paper
  isCorrecting.value = false
  if (pile.value && paper.waits.receipt_missing && !paper.waits.late) surplus.add(paper.voterId)
  emit('open') // it stays open when the poll closes meanwhile
  clearTimeout(timer)
  timer = window.setTimeout(catchUp, PAUSE)
}

/** A pile that was larger than she said gets a further line of the same two people. */
async function logSurplus(): Promise<void> {
  const voterIds = [...surplus]
  surplus.clear()
  if (!voterIds.length) return
  await attachForms(props.motion, await logPile(props.motion, pile.value!, voterIds.length), voterIds)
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

async function resume(): Promise<void> {
  await props.reload()
  isCorrecting.value = false
  await nextTick()
  await form.value?.clear()
}

async function beginPile(confirmed: Pile): Promise<void> {
  await props.reload()
  pile.value = confirmed
  surplusRefused.value = undefined
  await nextTick()
  await form.value?.clear()
}

const retract = useAction(async (voterId: string) => {
  const params = { path: { id, voter_id: voterId } }
  const body = { reason: '录错户了' }
  await want(api.POST('/api/v1/staff/motions/{id}/ballots/{voter_id}/retraction', { params, body }))
  await resume()
})

function takeBack(voterId: string, label: string): void {
  if (findPaper(voterId)?.accepted)
    retracting.value = { voterId, label } // that cannot be entered again
  else void retract.run(voterId)
}

async function openVoter(voterId: string): Promise<void> {
  isCorrecting.value = entered.value.some((paper) => paper.voter_id === voterId) || !!findPaper(voterId)?.accepted
  emit('open')
  await nextTick()
  await form.value?.openVoter(voterId)
}
watch(isTyping, () => emit('shown', undefined))
defineExpose({ openVoter })
</script>

<template>
  <PollStep :number="2" title="录入征询表" :detail="detail" :is-done="isDone" :is-opened="isOpened">
    <template #aside>
      <button v-if="mayEnter && motion.uncounted?.none_typed" :disabled="pass.busy.value" @click="pass.run">
        没有纸质的
      </button>
      <BigFigure v-if="isOpened" size="small" label="已录入" :value="entered.length" unit="户" />
      <button v-else-if="mayEnter" class="link" @click="emit('open')">
        {{ isClosed ? '补录截止前收到的' : '去录入' }}
      </button>
    </template>
    <template v-if="asksFirst">
      <PollReceipt
        ref="receiptForm"
        class="first"
        :motion="motion"
        :papers="unlogged"
        :takes-focus="!latest"
        @logged="beginPile"
        @keydown.page-down.prevent="goOn.run"
      />
      <p v-if="next.data.value" class="n">
        <button class="link" @click="goOn.run">下一个小区：{{ next.data.value.scope.label }}</button>
        <span class="key-cap">PgDn</span>
      </p>
    </template>
    <PaperForm
      v-else
      ref="form"
      plain
      :motion-id="id"
      :receipt="pileReceipt"
      :receipts="receipts"
      :go-on="goOn.run"
      @entered="noteEntry"
      @shown="emit('shown', $event)"
      @aside="((isCorrecting = false), form?.clear())"
    >
      <template #correction="{ voterId, label }">
        <small v-if="findPaper(voterId)?.own_acceptance" class="soft">（您计入的，要撤回须由同事办理）</small>
        <button
          v-else-if="motion.paper_check === 'single'"
          type="button"
          class="link"
          @click="takeBack(voterId, label)"
        >
          {{ findPaper(voterId)?.accepted ? '计错了' : '录错户了' }}，撤回
        </button>
      </template>
      <template v-if="next.data.value" #idle>
        <button type="button" class="link" @click="goOn.run">下一个小区：{{ next.data.value.scope.label }}</button>
        <span class="key-cap">PgDn</span>
      </template>
    </PaperForm>
    <p v-for="warning in latest?.warnings" :key="warning" class="told" role="alert">
      {{ latest!.label }}：{{ warning }}
    </p>
    <ActionNote :refused="retract.refused.value" :done="retract.done.value"
      >已撤回，请按正确的门牌重新录入。</ActionNote
    >
    <ActionNote :refused="surplusRefused ?? goOn.refused.value ?? next.failed.value" />
    <OwnTotals v-if="entered.length" :totals="totals" />
    <PollPapers :papers="entered" :few="unlogged.length ? 2 : 3" @correct="openVoter" />
    <template #foot>
      <ActionNote :refused="pass.refused.value" />
      <PollReceipt
        v-if="unlogged.length && !asksFirst"
        ref="receiptForm"
        :motion="motion"
        :papers="unlogged"
        :logged="line"
        :takes-focus="false"
        @logged="beginPile"
        @attached="resume"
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
  </PollStep>
</template>

<style scoped>
.first {
  border-radius: 8px;
}
.n .key-cap {
  margin-left: 6px;
}
</style>
