<script setup lang="ts">
// A vote that is not open: that it is to come, that it is being counted, or what it came to, with one's own ballot.
import { computed, ref } from 'vue'
import { isPoll } from '../../../../shared/poll'
import { call } from '../../api/call'
import DenialLink from '../../ballot/DenialLink.vue'
import { findMark, hasOptions, isAssembly, isElection, listMarks, listQuestions, sayMark } from '../../ballot/marks'
import ResultPosting from '../../ballot/ResultPosting.vue'
import StandingList from '../../ballot/StandingList.vue'
import { listStandings, sayMajority, sayOutcome, sayReason, sayStamp } from '../../ballot/standings'
import UpcomingVote from '../../ballot/UpcomingVote.vue'
import NextButton from '../../next/NextButton.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { go, goBack, goHome, replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import ResultChecks from '../../receipts/ResultChecks.vue'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import { moment } from '../../words/dates'
import { casterOf, countedOf, endOfVote, homesOf, isOwnPaper, stateOf, type Ballot } from '../../words/motion'
import { restOf, sayPhoneAnswers, stagesOf, type Tally } from '../../words/result'
import { phrases, shortTitle } from '../../words/plain'

const id = ref('')
const questionId = ref<string>() // one of an assembly's questions, in detail
const motion = useQuery(() => 'motion.' + id.value, () => call('get', '/api/v1/motions/{id}', { path: { id: id.value } }))
const count = useQuery(
  () => 'tally.' + id.value,
  async () => {
    const several = motion.data.value?.method === 'assembly'
    return (await call('get', several ? '/api/v1/assemblies/{id}/tally' : '/api/v1/motions/{id}/tally', { path: { id: id.value } })) as unknown as Tally
  },
)
const m = motion.data
// Each question with its count; none before the seal.
const results = computed(() => {
  const [vote, whole] = [m.value, count.data.value]
  if (!vote || !whole?.outcome) return []
  const tallies = isAssembly(vote) ? (whole.motions ?? []) : [whole]
  return listQuestions(vote).flatMap((question, i) => (tallies[i] ? [{ question, tally: tallies[i] }] : []))
})
const shown = computed(() => {
  const one = results.value.find((r) => r.question.id === (questionId.value ?? id.value))
  if (!one) return undefined
  const { question: q, tally: t } = one
  const [stamp, reason] = [sayStamp(q, t), sayReason(q, t)]
  const majority = hasOptions(q) ? sayMajority(q, t) : ''
  return { ...one, stamp, reason, majority, standings: listStandings(q, t), stages: stagesOf(t), rest: restOf(t) }
})
const rows = computed(() =>
  results.value.map((r, i) => ({
    id: r.question.id, name: `第${i + 1}题　${shortTitle(r.question.title)}`, outcome: sayOutcome(r.question, r.tally), reason: sayReason(r.question, r.tally),
  })),
)
const doubts = computed(() => [...(count.data.value?.doubts?.notes ?? []), ...(count.data.value?.irregularities ?? [])].join(''))
const aloud = computed(() => {
  const one = shown.value
  if (!one) return [m.value?.title ?? '', doubts.value, ...rows.value.flatMap((r) => [r.name, r.outcome, r.reason])]
  const names = one.standings.flatMap((group) => group.rows.map((r) => r.name + r.word))
  return [shortTitle(one.question.title), one.stamp, one.reason, doubts.value, ...names, ...one.stages.map((s) => s.title)]
})
function sayOwn(b: Ballot): string {
  if (!b.choice || !m.value) return '您家这次没有投'
  const q = shown.value?.question
  const paper = isPoll(m.value) ? '征询表' : '纸质票'
  if (isOwnPaper(b) && !b.accepted) return q ? `${paper}登记的是“${sayMark(q, findMark(listMarks(m.value, b), q))}”` : '您家名下有一张在纸上填的票'
  return q ? `您家投的是“${sayMark(q, findMark(listMarks(m.value, b), q))}”` : '您家投了票'
}
const later = computed(() => m.value?.superseded_by?.id ?? shown.value?.tally.replaced_by)
const mine = computed(() => m.value?.my_ballots ?? [])
const state = computed(() => stateOf(m.value!))

const read = useWrite(() => 'read.' + m.value?.result_notice?.id, () => undefined)
/** leave tells the office that the household knows of the posted result; what fails goes up by itself later. */
function leave() {
  const posted = m.value?.result_notice
  const query = { version: 1 } // this page shows none of the notice's corrections
  if (posted?.running) read.submit('知道了', 'motion/result', 'post', '/api/v1/notices/{id}/confirm', { path: { id: posted.id }, query })
  if (questionId.value) goBack()
  else goHome()
}

onPageLoad((q) => {
  id.value = q.id ?? ''
  questionId.value = q.question
  open()
})
async function open() {
  await motion.show()
  if (m.value?.assembly_id) replaceBy('motion/result', { id: m.value.assembly_id, question: id.value })
  else if (m.value && m.value.status !== 'scheduled') await count.show()
}
</script>
<template>
  <Screen
    v-if="m && results.length"
    :title="shown && isElection(shown.question) ? '选举结果' : '投票结果'"
    :who="endOfVote(m) + '，票已经数完'"
    :aloud="aloud"
  >
    <view v-if="shown">
      <view class="ask phrased">{{ phrases(shortTitle(shown.question.title)) }}</view>
      <view :class="['stamp', shown.tally.outcome === 'passed' && !shown.tally.caveat ? '' : 'not']">{{ shown.stamp }}</view>
      <view v-if="shown.reason" class="lead plain">{{ shown.reason }}</view>
      <button v-if="later" class="more" @click="go('motion/result', { id: later })">后来又投过，以新的为准 ›</button>
      <view v-if="shown.tally.caveat" class="small">下面是当时数的票，留着备查。</view>
      <view v-if="doubts" class="paper warning">{{ doubts }}</view>
      <StandingList :groups="shown.standings" />
    </view>
    <view v-else>
      <view class="ask phrased">{{ phrases(m.title) }}</view>
      <view v-if="doubts" class="paper warning">{{ doubts }}</view>
      <view class="paper list">
        <button v-for="r in rows" :key="r.id" class="row" @click="go('motion/result', { id, question: r.id })">
          <view>
            <view class="small">{{ r.name }}</view>
            <view class="strong">{{ r.outcome }}</view>
            <view v-if="r.reason" class="small">{{ r.reason }}</view>
          </view>
        </button>
      </view>
    </view>
    <view v-for="b in mine" :key="b.voter_id" class="paper">
      <view v-if="b.doubt" class="strong">{{ b.doubt.note }}</view>
      <view v-if="b.choice || !b.doubt" :class="b.doubt ? '' : 'strong'">{{ sayOwn(b) }}</view>
      <view v-if="b.cast_at" class="small">{{ casterOf(b) }}，{{ moment(b.cast_at) }}</view>
      <view v-if="b.receipt" class="small">{{ countedOf(m, b) }}</view>
      <view v-if="mine.length > 1" class="small">{{ homesOf(b) }}</view>
      <DenialLink :ballot="b" />
    </view>
    <ResultPosting v-if="m.result_notice" :posted="m.result_notice" />
    <ResultChecks :motion="m" />
    <view v-for="(s, i) in shown?.stages ?? []" :key="s.title" class="paper">
      <view class="sub">{{ s.title }}</view>
      <view class="small">{{ s.note }}</view>
      <view v-for="b in s.bars" :key="b.words" :class="['count', b.short ? 'short' : '']">
        <view class="line"><text>{{ b.words }}</text><text class="verdict good">{{ b.verdict }}</text></view>
        <view class="bars">
          <view class="filled" :style="{ width: b.filled + '%' }" />
          <view class="needed" :style="{ left: b.needed + '%' }" />
        </view>
      </view>
      <view v-if="i === 1 && shown?.rest" class="small rest">{{ shown?.rest }}</view>
      <view v-if="shown?.majority" class="small rest">{{ shown?.majority }}</view>
    </view>
    <view v-if="shown?.tally.phone_answers" class="paper">
      <view class="strong">手机作答，社区核对：{{ shown.tally.phone_answers.counted }}户</view>
      <view v-for="line in sayPhoneAnswers(shown.tally.phone_answers)" :key="line" class="small">{{ line }}</view>
    </view>
    <view v-if="!m.door_list" class="small rest">这次不公布哪些家交了票。</view>
    <template #foot><button class="do" @click="leave">知道了</button></template>
  </Screen>
  <UpcomingVote v-else-if="m?.status === 'scheduled'" :vote="m" />
  <Screen v-else-if="m && (m.status !== 'closed' || count.data.value)" title="投票" :who="shortTitle(m.title)" :aloud="[state.head, state.line]">
    <view class="ask">{{ state.head }}</view>
    <view class="lead plain">{{ state.line }}</view>
    <view v-for="b in m.status === 'counting' ? mine : []" :key="b.voter_id">
      <view class="lead plain">{{ mine.length > 1 ? homesOf(b) + '：' : '' }}{{ b.doubt?.note ?? (b.choice ? '您家的票已计入' : '您家这次没有投') }}。</view>
      <DenialLink :ballot="b" />
    </view>
    <template #foot><NextButton /></template>
  </Screen>
  <Opening v-else title="投票结果" :failed="motion.failed.value ?? count.failed.value" @again="open" />
</template>
<style>
.rest { margin-top: 14px; }
</style>
