<script setup lang="ts">
import { computed, onScopeDispose, reactive, ref, shallowRef, watch } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { Refusal } from '../api/refusal'
import type { operations } from '../api/schema'
import { session } from '../api/session'
import CountingDesk from '../papers/CountingDesk.vue'
import { differenceInWords, entryOf, type Line, type Marks } from '../papers/marks'
import PaperForm, { type Checker } from '../papers/PaperForm.vue'
import { isUnloggedAndUnchecked } from '../papers/receipts'
import RetractDialog from '../papers/RetractDialog.vue'
import ScanView from '../papers/ScanView.vue'
import ActionNote from '../parts/ActionNote.vue'
import BigFigure from '../parts/BigFigure.vue'
import HomeNames from '../seal/HomeNames.vue'
import { findMatter } from '../seal/matters'
import { CODES, count, fullDay } from '../words'
import { isPoll, PAUSE, type Motion, type Paper } from '../polls/poll'
import StepCard from './StepCard.vue'

// 同事核对: a colleague types each paper again, without seeing what the first clerk typed. She goes by door or code.
// Papers with scans come by themselves, one after the other, beside their picture.
type Waiting = Schema['WaitingPaper']
type Reading = operations['put-staff-motions-id-ballots-voter_id-reading']['requestBody']['content']['application/json']
const props = defineProps<{
  number: number
  motion: Motion
  papers: Paper[]
  isOpened: boolean
  reload: () => Promise<void>
}>()
const emit = defineEmits<{ open: []; shown: [voterId?: string] }>()
const showsScans = defineModel<boolean>('showsScans', { required: true })
const PAGE_SIZE = 200
const OUTCOMES = {
  counted: '核对成功，已计入。',
  invalid: '核对成功，按无效票处理。',
  conflict: '已核对。与这一户的另一张票不一致，还须确认以哪张为准。',
  unconfirmed: '已核对，但缺少收票登记，尚未计入。',
}
const { id } = props.motion
const form = ref<InstanceType<typeof PaperForm>>()
const paper = shallowRef<Waiting>() // in the form
const difference = ref<{ entered: string; read: string; reading: Reading }>()
const outcome = ref<{ words: string; isSettled: boolean }>() // of the paper before
const isRetracting = ref(false)
let timer = 0
onScopeDispose(() => clearTimeout(timer))

const matter = computed(() => findMatter(props.motion, 'paper_unconfirmed'))
const unlogged = computed(() => props.papers.filter(isUnloggedAndUnchecked))
const left = computed(() => (matter.value?.count ?? 0) + unlogged.value.length)
const homes = computed(() => [...(matter.value?.homes ?? []), ...unlogged.value.flatMap((one) => one.homes)])
const isRestOwn = computed(() => !!matter.value?.own && !unlogged.value.length)
const mayOpen = computed(() => left.value > 0 && !isRestOwn.value && props.motion.allowed.includes('check_paper'))
const total = computed(() => props.papers.filter((one) => one.state !== 'retracted' && !one.accepted).length)
const labelOf = (waiting: Waiting): string => waiting.properties.map((home) => home.label).join('、')
const toPaper = (): { id: string; voter_id: string } => ({ id, voter_id: paper.value!.voter_id })

const detail = computed((): string => {
  if (props.isOpened && showsScans.value) return '照着左边的照片再录一遍：按数字，回车。'
  if (props.isOpened) return '照着原件再录一遍：输门牌，回车；按数字，回车。'
  const isChecking = left.value > 0 && props.motion.status === 'open'
  if (isChecking || !total.value) return '同事照着票再录一遍，一致才计入'
  return `已核对 ${count(total.value - left.value)}/${count(total.value)} 张`
})

function loadWaiting(query: { voter_id?: string; page?: number }): Promise<{ items: Waiting[]; total: number }> {
  const params = { path: { id }, query: { ...query, unchecked: true, page_size: PAGE_SIZE } }
  return want(api.GET('/api/v1/staff/motions/{id}/papers', { params }))
}

const misread = reactive(new Set<string>()) // the voters whose papers she has read differently
const shownScans = new Set<string>()
let scanned: string[] = [] // the voters whose scans come next

async function loadMisread(): Promise<void> {
  const { items } = await want(api.GET('/api/v1/staff/motions/{id}/readings', { params: { path: { id } } }))
  misread.clear()
  for (const reading of items) if (reading.read_by.id === session.member!.id) misread.add(reading.voter_id)
}

/** Returns some of the colleagues' scanned papers that she has neither seen here nor read differently before. */
async function listScanned(): Promise<string[]> {
  if (!props.papers.some((one) => one.check_missing && !one.scan_missing)) return []
  const isNew = (voterId: string): boolean => !shownScans.has(voterId) && !misread.has(voterId)
  for (let page = 1; ; page++) {
    const { items, total } = await loadWaiting({ page })
    const fresh = items.filter((one) => !one.own && one.scan_file_ids?.length && isNew(one.voter_id))
    if (fresh.length || page * PAGE_SIZE >= total) return fresh.map((one) => one.voter_id)
  }
}

const next = useAction(async (isFirst: boolean) => {
  isRetracting.value = false
  await form.value?.clear()
  if (isFirst) await loadMisread()
  if (!scanned.length) scanned = await listScanned()
  const voterId = scanned.shift()
  showsScans.value = !!voterId
  if (!voterId) return
  shownScans.add(voterId)
  await form.value?.openVoter(voterId)
})
const goOn = (): Promise<void> | undefined => form.value?.holdDuring(() => next.run(false))
watch(form, (mounted) => mounted && void next.run(true)) // holding keys here would reorder a door that is typed in Chinese

async function finish(words: string, isSettled: boolean): Promise<void> {
  outcome.value = { words: `${labelOf(paper.value!)}：${words}`, isSettled }
  scanned = scanned.filter((voterId) => voterId !== paper.value!.voter_id)
  clearTimeout(timer)
  timer = window.setTimeout(props.reload, PAUSE)
  await goOn()
}

async function confirm(): Promise<void> {
  const params = { path: toPaper(), query: { sheet: paper.value!.sheet ?? 1 } }
  const { standing } = await want(api.POST('/api/v1/staff/motions/{id}/ballots/{voter_id}/confirm', { params }))
  misread.delete(params.path.voter_id)
  shownScans.delete(params.path.voter_id) // a further sheet of hers may wait
  const words = paper.value!.invalid_reason === 'late' ? '已核对，逾期交回，不计入。' : OUTCOMES[standing]
  await finish(words, ['counted', 'invalid'].includes(standing))
}

async function report(): Promise<void> {
  const request = { params: { path: toPaper() }, body: difference.value!.reading }
  await want(api.PUT('/api/v1/staff/motions/{id}/ballots/{voter_id}/reading', request))
  misread.add(paper.value!.voter_id)
  await finish('已登记不一致，录入人会在今日待办中看到。', false)
}

function noteRetraction(): Promise<void> {
  misread.delete(paper.value!.voter_id)
  return finish('已撤回，请按正确的门牌重新录入。', false)
}

const decide = useAction((decision: () => Promise<void>) => decision())

let sheets: Waiting[] = [] // those of the open door that she may check

const checker: Checker = {
  async open(line: Line): Promise<void> {
    const { items } = await loadWaiting({ voter_id: line.voter_id })
    sheets = items.filter((one) => !one.own)
    const found = sheets[0] ?? items[0]
    const label = line.properties[0]!.label
    if (found?.own) throw new Refusal(409, 'own_entry', `${label}是您录入的，请同事登录核对。`)
    const isTyped = !!line.paper_state && line.paper_state !== 'retracted'
    if (!found) throw new Refusal(409, 'nothing_waits', label + (isTyped ? '不用再核对了。' : '还没有录入。'))
    paper.value = found
  },
  async compare(line: Line, marks: Marks): Promise<boolean> {
    await checker.open(line) // its typist may have corrected it meanwhile
    const { choice, items, options, marks: ticked, answers, sensitive_consents: consents } = entryOf(line, marks)
    const reading: Reading = {
      choice,
      items: items ?? [],
      options: options ?? undefined,
      marks: ticked ?? undefined,
      answers,
      sensitive_consents: consents ?? undefined,
    }
    // She may hold any of the home's sheets, unless she reads one from its scan.
    if (!showsScans.value) paper.value = sheets.find((one) => !differenceInWords(one, reading, line)) ?? paper.value
    const entered = differenceInWords(paper.value!, reading, line)
    if (entered) difference.value = { entered, read: differenceInWords(reading, paper.value!, line), reading }
    else await confirm()
    return !entered
  },
}

function noteShown(voterId?: string): void {
  if (voterId) {
    emit('open') // it stays open whatever a reload finds
    showsScans.value = !!paper.value?.scan_file_ids?.length
  } else {
    paper.value = undefined
    difference.value = undefined
  }
  emit('shown', voterId)
}

function loadScan(fileId: string): Promise<unknown> {
  const params = { path: { ...toPaper(), file_id: fileId } }
  return want(api.GET('/api/v1/staff/motions/{id}/ballots/{voter_id}/scans/{file_id}', { params, parseAs: 'blob' }))
}

defineExpose({ openVoter: (voterId: string) => form.value?.openVoter(voterId) })
</script>

<template>
  <StepCard :number="number" title="同事核对" :detail="detail" :is-done="total > 0 && !left" :is-opened="isOpened">
    <template #detail>
      <span v-if="left && !isOpened && motion.status === 'open'" class="amber">{{ count(left) }} 张等核对</span>
    </template>
    <template #aside>
      <template v-if="isOpened">
        <button v-if="paper" class="link" @click="goOn">跳过这张</button>
        <button v-if="showsScans" class="link" @click="showsScans = false">收起照片</button>
        <BigFigure size="small" label="尚有" :value="left" unit="张" />
      </template>
      <button v-else-if="mayOpen" class="link" @click="emit('open')">去核对</button>
    </template>
    <CountingDesk :is-off="!showsScans">
      <template #paper="{ band }">
        <ScanView
          v-if="paper"
          :key="paper.voter_id + paper.entered_at"
          :load="loadScan"
          :scans="paper.scan_file_ids ?? []"
          :band="band"
        />
      </template>
      <PaperForm
        ref="form"
        plain
        :is-poll="isPoll(motion)"
        :motion-id="id"
        :checker="checker"
        @shown="noteShown"
        @marked="difference = undefined"
        @aside="goOn"
      >
        <template v-if="paper" #correction>
          <span class="soft">
            · {{ paper.sheet ? `这一户有几张，第 ${paper.sheet} 张是` : '' }}{{ fullDay(paper.signed_on)
            }}{{ paper.relation === 'owner' ? '' : CODES.relation[paper.relation] }}签名
          </span>
          <button type="button" class="link" @click="isRetracting = true">录错撤回</button>
        </template>
      </PaperForm>
      <div v-if="difference" class="told differs" role="alert">
        录入内容为“{{ difference.entered }}”。请再次核对票面。
        <p>
          <button :disabled="decide.busy.value" @click="decide.run(confirm)">录入无误，核对通过</button>
          <button :disabled="decide.busy.value" @click="decide.run(report)">
            纸上确为“{{ difference.read }}”，通知录入人
          </button>
        </p>
      </div>
      <p v-else-if="outcome" class="told" :class="{ ok: outcome.isSettled }" role="status">{{ outcome.words }}</p>
      <ActionNote :refused="decide.refused.value ?? next.refused.value" />
      <p v-if="misread.size && !difference" class="soft">
        {{ misread.size }} 张已登记不一致，待录入人更正；输门牌可再次核对。
      </p>
      <p v-if="!left" class="soft">没有等核对的票了。</p>
      <p v-else-if="isRestOwn" class="soft">其余 {{ count(left) }} 张是您录入的，请同事登录核对。</p>
      <p v-else-if="!difference && !showsScans" class="soft">等核对：<HomeNames :homes="homes" unit="户" /></p>
    </CountingDesk>
    <RetractDialog
      v-if="isRetracting && paper"
      :motion-id="id"
      :voter-id="paper.voter_id"
      :label="labelOf(paper)"
      :sheet="paper.sheet"
      @close="isRetracting = false"
      @retracted="noteRetraction"
    />
  </StepCard>
</template>

<style scoped>
.differs p {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  margin-top: 8px;
}
.differs button {
  white-space: normal;
  text-align: left;
}
</style>
