<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { countMatter } from '../seal/matters'
import ChoiceKeys from './ChoiceKeys.vue'
import { CHOICES, type Entry } from './choices'
import CountingDesk from './CountingDesk.vue'
import { differenceInWords, entryOf, isComplete, newMarks, questionsOn, type Asked, type Marks } from './marks'
import PaperAnswers from './PaperAnswers.vue'
import QuestionMarks from './QuestionMarks.vue'
import RetractDialog from './RetractDialog.vue'
import ScanView from './ScanView.vue'
import { CODES, fullDay } from '../words'

// The second person reads the paper without seeing what the first one entered.
const props = defineProps<{ id: string }>()
const path = { id: props.id }
const motion = useQuery(() => want(api.GET('/api/v1/staff/motions/{id}', { params: { path } })))
const PAGE = 200
const papers = useQuery(async () => {
  const { items: readings } = await want(api.GET('/api/v1/staff/motions/{id}/readings', { params: { path } }))
  const noted = readings.filter((r) => r.read_by.id === session.member!.id).map((r) => r.voter_id)
  const others: Schema['WaitingPaper'][] = []
  for (let page = 1; ; page++) { // one's own entries may fill whole pages
    const { items, total } = await want(api.GET('/api/v1/staff/motions/{id}/papers', { params: { path, query: { page, page_size: PAGE, unchecked: true } } }))
    others.push(...items.filter((p) => !p.own))
    const fresh = others.filter((p) => !noted.includes(p.voter_id))
    if (page * PAGE >= total || fresh.length >= PAGE / 2) return { total, fresh, noted: others.filter((p) => noted.includes(p.voter_id)) }
  }
})
const skipped = ref(0)
const rereading = ref(false)
const queue = computed(() => papers.data.value?.[rereading.value ? 'noted' : 'fresh'] ?? [])
const paper = computed(() => queue.value[skipped.value])
// Only a voter's paper has the questionnaire; it is the same for all.
const anyVoter = ref('')
watch(paper, (shown) => (anyVoter.value ||= shown?.voter_id ?? ''))
const asked = useQuery(async (): Promise<Asked | undefined> => {
  const m = motion.data.value
  if (!m?.survey_id) return m && { ...m, motion_id: m.id }
  const params = { path: { ...path, voter_id: anyVoter.value } }
  return anyVoter.value ? want(api.GET('/api/v1/staff/motions/{id}/voters/{voter_id}/paper', { params })) : undefined
})
const line = asked.data
const marks = ref<Marks>()
const compared = ref(false)
const retracting = ref(false)
const list = ref<{ focus: () => void }>()
const params = computed(() => ({ path: { ...path, voter_id: paper.value!.voter_id } }))
const label = computed(() => paper.value?.properties.map((p) => p.label).join('、') ?? '')

const OUTCOMES = {
  counted: '核对成功，已计入。', invalid: '核对成功，按无效票处理。', conflict: '已核对，待业主确认，尚未计入。', unconfirmed: '已核对，但缺少收票登记，尚未计入。',
}
const outcome = ref({ words: '', settled: true }) // of the paper before
const unlogged = computed(() => countMatter(motion.data.value, 'receipt_missing'))
const confirm = useAction(async () => {
  const late = paper.value!.invalid_reason === 'late'
  const { standing } = await want(api.POST('/api/v1/staff/motions/{id}/ballots/{voter_id}/confirm', { params: params.value }))
  await papers.refresh()
  outcome.value = { words: late ? '已核对，逾期交回，不计入。' : OUTCOMES[standing], settled: ['counted', 'invalid'].includes(standing) }
})
const reading = computed(() => {
  const { choice, items, options, marks: ticked, answers, sensitive_consents } = entryOf(line.value!, marks.value!)
  return { choice, items: items ?? [], options: options ?? undefined, marks: ticked ?? undefined, answers, sensitive_consents: sensitive_consents ?? undefined }
})
const record = useAction(async () => {
  await want(api.PUT('/api/v1/staff/motions/{id}/ballots/{voter_id}/reading', { params: params.value, body: reading.value }))
  if (rereading.value) skipped.value++
  await papers.refresh()
  outcome.value = { words: '已登记不一致，录入人会在今日待办中看到。', settled: false }
})
const entered = computed(() => differenceInWords(paper.value!, reading.value, line.value!)) // where it differs
const choiceOnly = computed(() => !line.value!.items.length && !line.value!.survey && !marks.value!.ticks.length)
const complete = computed(() => marks.value!.choice === 'invalid' || isComplete(marks.value!))

function compare() {
  if (!complete.value) return
  compared.value = true
  if (!entered.value) void confirm.run()
}
function choose(choice?: Entry['choice']) {
  marks.value!.choice = choice
  if (choiceOnly.value) compare()
}
watch(marks, () => (compared.value = false), { deep: true, flush: 'sync' })
watch([line, () => paper.value && paper.value.voter_id + paper.value.entered_at], async () => {
  marks.value = line.value && newMarks(line.value)
  await nextTick()
  list.value?.focus()
})

function loadScan(file_id: string): Promise<unknown> {
  const path = { ...params.value.path, file_id }
  return want(api.GET('/api/v1/staff/motions/{id}/ballots/{voter_id}/scans/{file_id}', { params: { path }, parseAs: 'blob' }))
}
</script>

<template>
  <PageHead title="核对纸质票" :estate-id="motion.data.value?.estate_id" lead="请对照票面再次选择；与录入内容一致的，即通过核对。">
    <template #crumb><RouterLink to="/motions">表决</RouterLink> / <RouterLink :to="'/motions/' + id">回到这次{{ motion.data.value?.kind === 'willingness' ? '征询' : '表决' }}</RouterLink></template>
    <p v-if="outcome.words" class="told" :class="{ ok: outcome.settled }" role="status">上一张：{{ outcome.words }}</p>
    <RouterLink v-if="unlogged" class="button late" :to="`/motions/${id}/receipts`">{{ unlogged }} 张未计入，补办登记</RouterLink>
  </PageHead>
  <LoadState :data="paper ? marks : papers.data.value" :failed="papers.failed.value ?? motion.failed.value ?? asked.failed.value" @again="papers.refresh(), motion.refresh()">
    <ActionNote class="note" :refused="confirm.refused.value ?? record.refused.value" />
    <section v-if="!paper" class="card"><div class="empty"><p>{{ queue.length ? '其余均为已跳过的票。' : '没有待您核对的纸质票。自己录入的，请另一位同事核对。' }}</p>
      <p v-if="queue.length || rereading"><button @click="(skipped = 0), (rereading = false)">重新查看</button></p>
      <p v-if="papers.data.value?.noted.length">{{ papers.data.value.noted.length }} 张已登记不一致，待录入人更正。<button @click="(skipped = 0), (rereading = true)">再次核对</button></p></div></section>
    <CountingDesk v-else-if="marks && line">
      <template #paper="{ band }">
        <ScanView :key="paper.voter_id + paper.entered_at" :load="loadScan" :scans="paper.scan_file_ids ?? []" :band="band" />
      </template>
      <section class="card">
        <p><span class="soft left">尚有 {{ papers.data.value!.total }} 张</span><b class="home">{{ label }}</b><br /><span class="soft">签名日期 {{ fullDay(paper.signed_on) }}<template v-if="paper.relation !== 'owner'">，签名人为{{ CODES.relation[paper.relation] }}</template></span></p>
        <div class="asked" data-band="question:0">
          <QuestionMarks v-if="marks.ticks.length" ref="list" v-model="marks" :questions="questionsOn(line)" @enter="compare" />
          <template v-else>
            <ChoiceKeys ref="list" :model-value="marks.choice" :choices="CHOICES" label="纸上选的是" @update:model-value="choose" />
            <PaperAnswers v-if="marks.choice !== 'invalid'" v-model="marks" :line="line" />
          </template>
        </div>
        <div v-if="compared && entered" class="told" role="alert">
          录入内容为“{{ entered }}”。请再次核对票面。
          <p><button :disabled="confirm.busy.value" @click="confirm.run">录入无误，核对通过</button></p>
          <p><button :disabled="record.busy.value" @click="record.run">纸上确为“{{ differenceInWords(reading, paper, line) }}”，通知录入人</button></p>
        </div>
        <p class="ends">
          <button @click="retracting = true">录错撤回</button>
          <button @click="skipped++">跳过</button>
          <button v-if="!choiceOnly" class="go" :disabled="!complete || confirm.busy.value" @click="compare">核对</button>
        </p>
        <RetractDialog v-if="retracting" :motion-id="id" :voter-id="paper.voter_id" :label="label" @close="retracting = false" @retracted="papers.refresh" />
      </section>
    </CountingDesk>
  </LoadState>
</template>

<style scoped>
.left { float: right; }
.home { font-size: 16px; }
.card .told { margin-top: 12px; }
.told button { white-space: normal; text-align: left; }
.told p { margin-top: 8px; }
.note { margin: 0 0 12px; }
</style>
