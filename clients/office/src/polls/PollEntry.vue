<script setup lang="ts">
import { computed, nextTick, onScopeDispose, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { useQuery } from '../api/query'
import PaperForm, { type Entered } from '../papers/PaperForm.vue'
import { awaitsReceipt, findPileReceipt, type Receipt } from '../papers/receipts'
import RetractDialog from '../papers/RetractDialog.vue'
import ActionNote from '../parts/ActionNote.vue'
import BigFigure from '../parts/BigFigure.vue'
import { errand } from '../way/errand'
import { dayAndTime } from '../words'
import { findNextPoll, type Motion, type Paper } from './poll'
import PollPapers from './PollPapers.vue'
import PollReceipt from './PollReceipt.vue'
import PollStep from './PollStep.vue'

// Step 2: the papers are typed by door, and Page Down goes on to the next estate.
const props = defineProps<{
  motion: Motion
  papers: Paper[]
  receipts: Receipt[]
  isOpened: boolean
  reload: () => Promise<void>
}>()
const emit = defineEmits<{ open: []; shown: [voterId?: string] }>()
const PAUSE = 250 // milliseconds without a paper, after which the page is loaded again
const router = useRouter()
const { id } = props.motion
const form = ref<InstanceType<typeof PaperForm>>()
const receiptForm = ref<InstanceType<typeof PollReceipt>>()
const latest = ref<Entered>()
const retracting = ref<{ voterId: string; label: string }>()
let timer = 0
onScopeDispose(() => clearTimeout(timer))

const mayEnter = computed(() => props.motion.allowed.includes('enter_paper'))
const isClosed = computed(() => props.motion.status === 'counting')
const entered = computed(() => props.papers.filter((paper) => paper.state !== 'retracted' && !paper.accepted))
const findPaper = (voterId: string): Paper | undefined => props.papers.find((paper) => paper.voter_id === voterId)
const unlogged = computed(() => (isClosed.value && mayEnter.value ? entered.value.filter(awaitsReceipt) : []))
const pileReceipt = computed(() => findPileReceipt(props.receipts, props.motion.closes_at)?.id ?? '')
const detail = computed((): string => {
  if (props.isOpened) return '照着征询表：输门牌，回车；按数字，回车。'
  if (props.motion.status === 'scheduled') return dayAndTime(props.motion.opens_at) + ' 开始后录入'
  return `已录入 ${entered.value.length} 户`
})

const isTyping = computed(() => props.isOpened)
const next = useQuery(async () => (isTyping.value ? findNextPoll(id) : null))

function noteEntry(paper: Entered): void {
  latest.value = paper
  emit('open') // it stays open when the poll closes meanwhile
  clearTimeout(timer)
  timer = window.setTimeout(props.reload, PAUSE)
}

/** Goes to the next estate, unless papers here still need their line of the receipt log. */
const goOn = useAction(async () => {
  clearTimeout(timer)
  if (isClosed.value || latest.value?.waits.receipt_missing) await props.reload()
  await nextTick()
  if (receiptForm.value) return receiptForm.value.focus()
  if (next.loading.value) await next.refresh()
  if (!next.data.value) return props.reload()
  errand.value = null
  await router.push(`/motions/${next.data.value.id}?do=enter_papers`)
})

async function resume(): Promise<void> {
  await props.reload()
  await form.value?.clear()
}

async function openVoter(voterId: string): Promise<void> {
  emit('open')
  await nextTick()
  await form.value?.openVoter(voterId)
}
watch(isTyping, () => emit('shown', undefined))
defineExpose({ openVoter })
</script>

<template>
  <PollStep
    :number="2"
    title="录入纸质票"
    :detail="detail"
    :is-done="motion.status === 'closed' || (isClosed && !unlogged.length)"
    :is-opened="isOpened"
  >
    <template #aside>
      <BigFigure v-if="isOpened" size="small" label="已录入" :value="entered.length" unit="户" />
      <button v-else-if="mayEnter" class="link" @click="emit('open')">
        {{ isClosed ? '补录截止前收到的' : '去录入' }}
      </button>
    </template>
    <PaperForm
      ref="form"
      plain
      survey
      :motion-id="id"
      :receipt="pileReceipt"
      :receipts="receipts"
      :go-on="goOn.run"
      @entered="noteEntry"
      @shown="emit('shown', $event)"
      @aside="form?.clear()"
    >
      <template #correction="{ voterId, label }">
        <small v-if="findPaper(voterId)?.own_acceptance" class="soft">（您计入的，要撤回须由同事办理）</small>
        <button
          v-else-if="motion.paper_check === 'single'"
          type="button"
          class="link"
          @click="retracting = { voterId, label }"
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
    <ActionNote :refused="goOn.refused.value ?? next.failed.value" />
    <PollPapers :papers="entered" :few="unlogged.length ? 2 : 4" @correct="openVoter" />
    <template #foot>
      <PollReceipt v-if="unlogged.length" ref="receiptForm" :motion="motion" :papers="unlogged" @logged="resume" />
      <RetractDialog
        v-if="retracting"
        :motion-id="id"
        v-bind="retracting"
        :is-accepted="findPaper(retracting.voterId)?.accepted"
        @close="retracting = undefined"
        @retracted="resume"
      />
    </template>
  </PollStep>
</template>
