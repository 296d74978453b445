<script setup lang="ts">
// A scrutineer compares what the office typed with the scan of each paper ballot, one paper at a time.
import { computed, reactive, ref, watch } from 'vue'
import { call, type Schema } from '../../api/call'
import CallRow from '../../parts/CallRow.vue'
import ChoiceButton from '../../parts/Choice.vue'
import FileGallery from '../../parts/FileGallery.vue'
import FormScreen from '../../parts/FormScreen.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import Questions from '../../parts/Questions.vue'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import type { Answers } from '../../words/form'
import { listEntry, sayHomes } from './entry'
import { fillForm, listForm, readForm } from './reading'

const title = '核对纸质票'
const question = '录的和纸上写的，一样吗？'
const pageSize = 200
const id = ref('')
const verdicts = {
  same: { label: '一样', button: '提交：一样' },
  differs: { label: '不一样', button: '下一步：哪里不一样' },
  unsure: { label: '说不准', button: '不确认，看下一张' },
}
const amend = { head: '点不一样的那条，照纸上改', hint: '社区会看到，录的票不会自己变' }
const verdict = ref<keyof typeof verdicts>()
const amending = ref(false)
const reported = ref<string[]>([]) // voters whose paper was read differently
const confirmed = ref<string[]>([]) // voters; a paper typed after the close stays in the list after its check
const skipped = ref<{ voter: string; words: string }[]>([])
const { data, failed, refresh } = useQuery(
  () => 'papers.' + id.value,
  () => call('get', '/api/v1/motions/{id}/papers', { path: { id: id.value }, query: { page_size: pageSize } }),
)
const motion = useQuery(
  () => 'motion.' + id.value,
  () => call('get', '/api/v1/motions/{id}', { path: { id: id.value } }),
)
const me = useQuery(
  () => 'me',
  () => call('get', '/api/v1/me', {}),
)
const write = reactive(useWrite(() => 'papers.' + id.value, checked))
const waiting = computed(() => {
  const handled = [...confirmed.value, ...reported.value, ...skipped.value.map((s) => s.voter)]
  return data.value?.items.filter((p) => p.check_missing && !handled.includes(p.voter_id)) ?? []
})
const paper = computed(() => waiting.value[0] as Schema['WaitingPaper'] | undefined)
const reading = reactive(useWrite(() => `reading.${id.value}.${paper.value?.voter_id}`, recorded))
const entry = computed(() => (paper.value && motion.data.value ? listEntry(paper.value, motion.data.value) : []))
const scans = computed(() =>
  (paper.value?.scan_file_ids ?? []).map((file, i) => ({
    path: `/api/v1/motions/${id.value}/papers/${paper.value?.voter_id}/scans/${file}`,
    caption: `纸质票，第${i + 1}张`,
  })),
)
const telephone = computed(
  () => me.data.value?.bindings.find((b) => b.telephone && b.estate_id === motion.data.value?.estate_id)?.telephone,
)
const button = computed(() => (verdict.value ? verdicts[verdict.value].button : '先选一个'))
const summary = computed(() =>
  [
    confirmed.value.length && `您确认了${confirmed.value.length}张。`,
    reported.value.length && `不一样的${reported.value.length}张，社区能看到您记的了。`,
    skipped.value.length && '下面几张社区还不知道，请您告诉社区。',
  ]
    .filter(Boolean)
    .join(''),
)
// Papers are always asked anew: a stored list could show an entry that was corrected since.
const open = () => Promise.all([refresh(), motion.show(), me.show()])

// An answer holds for the entry that was on the screen when it was given.
watch(
  () => `${paper.value?.voter_id} ${paper.value?.entered_at}`,
  () => {
    verdict.value = undefined
    amending.value = false
  },
)

function skip(voter: string, why: string) {
  const found = data.value?.items.find((p) => p.voter_id === voter)
  skipped.value.push({ voter, words: `${found ? sayHomes(found) : '有一张'}：${why}` })
}

function checked({ items }: Schema['ListChecked']) {
  for (const result of items) {
    if (result.code) skip(result.voter_id, result.detail ?? '没有确认上')
    else confirmed.value.push(result.voter_id)
  }
}

function send() {
  if (!paper.value) return
  const voter = paper.value.voter_id
  if (verdict.value === 'unsure') return skip(voter, '说不准')
  if (verdict.value === 'differs') return void (amending.value = true)
  write.submit('您的核对', 'scrutiny/papers', 'post', '/api/v1/motions/{id}/confirmations', {
    path: { id: id.value },
    body: { voter_ids: [voter], sheet: paper.value.sheet ?? 1 },
  })
}

function record(filled: Answers, consents: string[]) {
  void reading.submit('您记的不一样', 'scrutiny/papers', 'put', '/api/v1/motions/{id}/papers/{voter_id}/reading', {
    path: { id: id.value, voter_id: paper.value!.voter_id },
    body: readForm(motion.data.value!, filled, consents),
  })
}

function recorded() {
  if (paper.value) reported.value.push(paper.value.voter_id)
}

onPageLoad((params) => {
  id.value = params.id ?? ''
  open()
})
</script>
<template>
  <Opening v-if="!data || !motion.data.value" :title="title" :failed="failed ?? motion.failed.value" @again="open" />
  <NotHandedIn
    v-else-if="reading.held"
    :title="title"
    who="监票"
    :words="reading.held.words"
    :no-network="reading.noNetwork"
    @again="reading.again()"
  />
  <Questions
    v-else-if="paper && motion.data.value && amending"
    :title="title"
    :who="sayHomes(paper)"
    :questions="listForm(motion.data.value)"
    :begun="{ answers: fillForm(motion.data.value, paper), ticked: Object.keys(paper.answers ?? {}) }"
    :amend="amend"
    :running="reading.running"
    :refused="reading.refused"
    @finish="record"
    @back="amending = false"
  />
  <FormScreen
    v-else-if="paper"
    :title="title"
    :who="`还有${waiting.length + data.total - data.items.length}张`"
    :aloud="[question, ...entry.flatMap((fact) => [fact.name, fact.value])]"
    :write="write"
    :button="button"
    :step="paper.voter_id"
    :ready="!!verdict"
    pinned
    @send="send"
  >
    <view class="ask">{{ question }}</view>
    <view class="paper">
      <view :class="['facts', 'first', entry.length > 4 ? 'stacked' : '']">
        <template v-for="fact in entry" :key="fact.name">
          <view class="name">{{ fact.name }}</view>
          <view class="value">{{ fact.value }}</view>
        </template>
      </view>
      <FileGallery :files="scans" />
      <view v-if="!scans.length" class="lead plain">这张票没有照片，请对着原件看。</view>
    </view>
    <view class="lead">看不清，或者签字、日期不对，选“说不准”。</view>
    <template #answers>
      <view class="answers">
        <ChoiceButton
          v-for="(v, key) in verdicts"
          :key="key"
          :label="v.label"
          :on="verdict === key"
          @choose="verdict = key"
        />
      </view>
    </template>
  </FormScreen>
  <MessageScreen
    v-else
    :title="title"
    who="监票"
    :head="skipped.length ? `有${skipped.length}张没有确认` : '现在没有要核对的票了'"
    :line="summary"
  >
    <view v-for="one in skipped" :key="one.voter" class="paper">{{ one.words }}</view>
    <view v-if="skipped.length && telephone" class="paper list"><CallRow name="告诉社区" :number="telephone" /></view>
  </MessageScreen>
</template>
