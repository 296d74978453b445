<script setup lang="ts">
// One's ballot: the question, and after it the receipt.
import { onShareAppMessage, onShow } from '@dcloudio/uni-app'
import { computed, ref, watch } from 'vue'
import AnswerScreen from '../../answers/AnswerScreen.vue'
import { useWaitingAnswer } from '../../answers/waiting'
import { call, Refused } from '../../api/call'
import BallotSteps from '../../ballot/BallotSteps.vue'
import DenialLink from '../../ballot/DenialLink.vue'
import { voteHasMore } from '../../ballot/fulltext'
import LiftCost from '../../ballot/LiftCost.vue'
import LiftObjection from '../../ballot/LiftObjection.vue'
import { sayLifts } from '../../ballot/lifts'
import LiftSite from '../../ballot/LiftSite.vue'
import MarkList from '../../ballot/MarkList.vue'
import { isAssembly, isYesOrNo, listMarks, sayAssembly, sayMark, type Mark } from '../../ballot/marks'
import { isPoll, sayAbout, sayGist, sayLater } from '../../../../shared/poll'
import PollNotes from '../../ballot/PollNotes.vue'
import SchemeTerms from '../../ballot/SchemeTerms.vue'
import { sayTerms } from '../../ballot/terms'
import NextButton from '../../next/NextButton.vue'
import ChoiceButton from '../../parts/Choice.vue'
import HoldNote from '../../parts/HoldNote.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import Opening from '../../parts/Opening.vue'
import Questions from '../../parts/Questions.vue'
import Screen from '../../parts/Screen.vue'
import { inWechatBrowser } from '../../platform/login'
import { askForNews, learnNews } from '../../platform/news'
import { address, go, goHome, replaceBy } from '../../platform/navigate'
import ShareButton from '../../platform/ShareButton.vue'
import { onPageLoad } from '../../platform/params'
import { large } from '../../platform/screen'
import { shareCard } from '../../platform/share'
import EmergencyNumbers from '../../report/EmergencyNumbers.vue'
import { forgetBallotDraft, keepBallotDraft, keepMarks, readBallotDraft, readMarks } from '../../use/draft'
import { useOtherHomes } from '../../use/otherhomes'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import { area, receiptNumber } from '../../words/amounts'
import { endDay, endMoment, moment } from '../../words/dates'
import type { Answers } from '../../words/form'
import { sayAddress, withPlace } from '../../words/homes'
import {
  ballotOf, ballotToAsk, beforeResult, casterOf, choices, choiceWord, countedOf, formAnswersOf, formOf, homesOf, isOwnPaper, isToCast, sayDoorList, sayDoubt, stateOf, type Choice,
  type Motion,
} from '../../words/motion'
import { phrases, shortTitle, splitClauses } from '../../words/plain'
import OtherHomes from '../bind/OtherHomes.vue'
import { useRemark } from '../survey/remark'
import RemarkDanger from '../survey/RemarkDanger.vue'

const id = ref('')
const voter = ref<string>()
const chosen = ref<Choice>()
const changing = ref(false)
const shared = ref(false)
const introduced = ref(false) // a newcomer has read the questions at the door

const { data: ownMotion, failed, refresh, show } = useQuery(
  () => 'motion.' + id.value,
  () => call('get', '/api/v1/motions/{id}', { path: { id: id.value } }),
)
const waiting = useWaitingAnswer('motion', id)
const { requestId, request, matter } = waiting
const motion = computed(() => (requestId.value ? waiting.motion.value : ownMotion.value))
const ballot = computed(() => motion.value && ballotToAsk(motion.value, voter.value))
const helps = computed(() => ballot.value?.as === 'agent') // one votes for somebody of one's family
const others = computed(() => ballot.value?.cast_by !== 'self') // it stands by another hand
const home = computed(() => sayAddress(motion.value!.scope, homesOf(ballot.value!)))
const who = computed(() => (helps.value ? `您在替 ${homesOf(ballot.value!)} 投票` : home.value))
const next = computed(() => motion.value?.my_ballots.find((b) => isToCast(b) && b !== ballot.value))
const name = () => (requestId.value ? waiting.name() : `ballot.${id.value}.${ballot.value?.voter_id}`)
const { running, slow, refused, noNetwork, held, submit, again } = useWrite(name, counted)
waiting.follow(refused)
const form = computed(() => (motion.value ? formOf(motion.value) : []))
const shows = computed(() => {
  if (!motion.value || !ballot.value) return 'nothing'
  if (held.value) return 'held'
  if (matter.value && !matter.value.can_answer) return 'waiting'
  if (matter.value?.state && !changing.value) return 'waiting'
  if (ballot.value.disputed) return 'dispute'
  if (ballot.value.owner_has_answered) return 'answered'
  if (ballot.value.choice && !changing.value) return 'done'
  if (!isYesOrNo(motion.value)) return 'steps'
  return form.value.length ? 'form' : 'question'
})
const remark = useRemark()
const { danger } = remark
const isFinished = ref(false) // she has tapped 交上去 on the form
const offer = useOtherHomes()
watch(shows, (screen) => screen === 'done' && !helps.value && offer.show()) // nothing stands before the ballot
const words = computed(() => choices.flatMap((c) => [c.label, hasTerms.value ? '' : (c.note ?? '')]).filter(Boolean))
const deadline = computed(() => `${endDay(motion.value!.closes_at)}截止，${requestId.value ? '社区核对前' : '之前'}可以改`)
// The ballot on a scheme or a lift has its facts where others have the deadline, and the foot says what 弃权 means.
const hasTerms = computed(() => {
  const isOnPlan = motion.value?.subject === 'scheme' || !!ballot.value?.lift_plans?.length
  return isOnPlan && !isPoll(motion.value!)
})
const footLine = computed(() => choices.find((c) => c.choice === chosen.value)?.note ?? (large.value ? '' : deadline.value))
const button = computed(() =>
  running.value ? `正在交：${choiceWord(chosen.value)}` : chosen.value ? `${helps.value ? '替家里人提交' : '提交'}：${choiceWord(chosen.value)}` : '先选一个',
)

onPageLoad((q) => {
  id.value = q.id ?? ''
  voter.value = q.home
  requestId.value = q.request ?? ''
  introduced.value = !!q.introduced
})
onShow(open)
async function open() {
  if (requestId.value) return waiting.show()
  await show()
  if (failed.value instanceof Refused) return replaceBy('door/index', { scene: 'm:' + id.value }) // who has sold
  if (!motion.value) return
  if (motion.value.assembly_id) return replaceBy('motion/detail', { id: motion.value.assembly_id })
  voter.value = ballot.value?.voter_id
  if (motion.value.status !== 'open') replaceBy('motion/result', { id: id.value })
  else if (ballot.value?.conflict && ballot.value.as === 'owner') replaceBy('motion/conflict', { id: id.value })
  else if (!ballot.value && !motion.value.why_not) replaceBy('door/index', { scene: 'm:' + id.value })
}

function choose(choice: Choice) {
  if (running.value) return
  chosen.value = choice
  learnNews()
}

function handIn(body: ReturnType<typeof ballotOf> & { options?: string[] }, said = choiceWord(body.choice)) {
  if (running.value) return
  const words = `您选的“${said}”`
  const mayAsk = !danger.value && !remark.isUnread.value // WeChat's panel would cover the emergency numbers.
  if (requestId.value) {
    if (mayAsk) askForNews('answer')
    const path = { id: requestId.value }
    return submit(words, 'motion/detail', 'put', '/api/v1/me/bindings/{id}/answer', { path, body: { ...body, motion_id: id.value } })
  }
  if (mayAsk) askForNews('ballot')
  const path = { id: id.value, voter_id: ballot.value!.voter_id }
  return submit(words, 'motion/detail', 'put', '/api/v1/motions/{id}/ballots/{voter_id}', { path, body })
}

function handInMarks(marks: Mark[]) {
  const vote = motion.value!
  const answers = marks.map((m) => ({ motion_id: m.motion_id, choice: m.choice as Choice, options: m.options ?? undefined }))
  if (!isAssembly(vote)) return handIn({ choice: answers[0].choice, options: answers[0].options }, sayMark(vote, marks[0]))
  askForNews('ballot')
  const path = { id: id.value, voter_id: ballot.value!.voter_id }
  return submit(`您选好的${marks.length}题`, 'motion/detail', 'put', '/api/v1/assemblies/{id}/ballots/{voter_id}', { path, body: { answers } })
}

function keepBegun(marks: Mark[]) {
  keepMarks(name(), marks)
  learnNews()
}

const headline = computed(() => motion.value && (isAssembly(motion.value) ? sayAssembly(motion.value) : motion.value.question))
const link = computed(() => address('door/index', { scene: 'm:' + id.value }))
onShareAppMessage(() => shareCard(withPlace(motion.value?.scope.label, headline.value), link.value))

/** listFacts is what stands between the question and its answers, in the order of sight. */
function listFacts(vote: Motion): string[] {
  if (isPoll(vote)) return [sayAbout(vote), deadline.value, sayDoorList(vote)]
  const terms = vote.scheme_terms && sayTerms(vote.scheme_terms)
  const about = terms ? [...terms, vote.replaces_text ?? ''] : [sayAbout(vote)]
  if (!hasTerms.value) return [deadline.value, ...about, sayDoorList(vote)]
  const foot = slow.value || refused.value ? '' : footLine.value
  return [...about, sayDoorList(vote), large.value ? deadline.value : '', foot]
}

const noteRemark = (answers: Answers) =>
  remark.note(form.value, answers, request.value?.property_id ?? ballot.value?.properties[0]?.id)

function finish(answers: Answers, ticked: string[]) {
  isFinished.value = true
  noteRemark(answers)
  handIn(ballotOf(answers, ticked))
}

function keep(answers: Answers, ticked: string[]) {
  isFinished.value = false
  noteRemark(answers)
  keepBallotDraft(name(), { answers, ticked })
  learnNews()
}

async function counted(sent: unknown) {
  forgetBallotDraft(name())
  remark.read() // once more, if the connection was down
  if (requestId.value) waiting.noteSent(sent)
  else await refresh()
  changing.value = false
}

function change() {
  forgetBallotDraft(name())
  learnNews()
  chosen.value = ballot.value?.doubt ? undefined : (ballot.value?.choice as Choice) // a denied paper suggests nothing
  changing.value = true
}

function goOn() {
  if (next.value) replaceBy('motion/detail', { id: id.value, home: next.value.properties[0].id })
}
</script>
<template>
  <RemarkDanger
    v-if="motion && danger && isFinished && !running && !refused"
    title="意愿征询"
    :danger="danger"
    :status="held ? '还没有交上去' : '征询表交好了'"
    @report="remark.openReport"
    @dismiss="remark.forget"
  />
  <Screen
    v-else-if="motion && ballot && shows === 'question'"
    title="投票"
    :who="helps || !ballot.area_m2 || isPoll(motion) || hasTerms ? who : who + '　' + area(ballot.area_m2)"
    :whose="helps"
    :aloud="[sayDoubt(ballot), motion.question, sayLifts(ballot.lift_plans), ...listFacts(motion), ...(slow ? [] : words), button]"
  >
    <view :class="['ask', 'phrased', hasTerms ? 'above-terms' : '']">{{ phrases(motion.question) }}</view>
    <view v-if="sayDoubt(ballot)" class="paper warning">{{ sayDoubt(ballot) }}。请您自己投。</view>
    <HoldNote :hold="motion.hold" open />
    <LiftCost v-for="lift in ballot.lift_plans" :key="lift.plan_id" :lift="lift" />
    <PollNotes v-if="isPoll(motion)" :vote="motion" />
    <view v-if="!hasTerms" class="lead small">{{ deadline }}</view>
    <SchemeTerms v-if="motion.scheme_terms" :vote="motion" />
    <view v-else-if="motion.summary && !isPoll(motion)" class="lead plain text">{{ motion.summary }}</view>
    <view v-if="motion.door_list && !hasTerms" class="small">{{ sayDoorList(motion) }}</view>
    <view v-if="helps" class="lead">先问问家里人的意思，再替他们选。家里人打开就能看到，也可以自己改。</view>
    <view class="links">
      <button v-if="voteHasMore(motion)" class="more" @click="go('text/index', { motion: id })">{{ isPoll(motion) ? '看全文' : '看完整方案' }} ›</button>
      <button v-if="request" class="more" @click="go('me/move', { id: requestId })">不是这一户，去掉 ›</button>
      <button v-else-if="!helps && !inWechatBrowser" class="more" @click="go('help/ask', { motion: id, voter: ballot.voter_id })">请孩子帮我投 ›</button>
    </view>
    <view v-if="hasTerms" class="small"><text v-for="part in splitClauses(sayDoorList(motion))" :key="part" class="whole">{{ part }}</text></view>
    <view v-if="hasTerms && large" class="small">{{ deadline }}</view>
    <LiftObjection :ballot="ballot" />
    <button v-if="motion.scheme" class="more" @click="go('renewal/scheme', { id: motion.scheme.id, version: String(motion.scheme.version) })">看图纸 ›</button>
    <template #foot>
      <view v-if="slow" class="say strong">网慢，还在交。不用再按</view>
      <view v-else-if="refused" class="say now">{{ refused }}</view>
      <view v-else-if="hasTerms && footLine" class="say">{{ footLine }}</view>
      <view v-if="!slow" :class="['answers', hasTerms ? 'bare' : '']">
        <ChoiceButton
          v-for="c in choices"
          :key="c.choice"
          :label="c.label"
          :note="hasTerms ? '' : c.note"
          :on="chosen === c.choice"
          @choose="choose(c.choice)"
        />
      </view>
      <button :class="['do', chosen && !running ? '' : 'off']" data-eventsync="true" @click="chosen && handIn({ choice: chosen })">{{ button }}</button>
    </template>
  </Screen>
  <AnswerScreen
    v-else-if="motion && ballot && request && matter && shows === 'waiting'"
    title="投票"
    :request="request"
    :matter="matter"
    :chosen="choiceWord(ballot.choice)"
    :result="motion.status === 'open' ? '' : stateOf(motion).head"
    :link="link"
    @change="change"
  />
  <BallotSteps
    v-else-if="motion && ballot && shows === 'steps'"
    :motion="motion"
    :ballot="ballot"
    :who="helps || !ballot.area_m2 ? who : who + '　' + area(ballot.area_m2)"
    :begun="readMarks(name()) ?? (ballot.doubt ? [] : listMarks(motion, ballot))"
    :introduced="introduced"
    :running="running"
    :slow="slow"
    :refused="refused"
    @keep="keepBegun"
    @finish="handInMarks"
  />
  <Questions
    v-else-if="motion && ballot && shows === 'form'"
    title="意愿征询"
    :who="who"
    :place="motion.scope.label"
    :waits="!!request"
    :questions="form"
    :first-note="(large ? sayDoorList(motion) : '') + sayLater(motion)"
    :first-hint="[sayDoubt(ballot), sayGist(motion), sayLifts(ballot.lift_plans), large ? '' : sayDoorList(motion)].filter(Boolean).join(' ')"
    :begun="changing && !ballot.doubt ? { answers: formAnswersOf(ballot, matter?.given?.items), ticked: form.map((q) => q.code) } : readBallotDraft(name())"
    :until="endDay(motion.closes_at)"
    :running="running"
    :refused="refused"
    @keep="keep"
    @finish="finish"
  >
    <button v-if="voteHasMore(motion)" class="more" @click="go('text/index', { motion: id })">看全文 ›</button>
    <LiftSite v-for="lift in ballot.lift_plans" :key="lift.plan_id" :plan-id="lift.plan_id" :drawings="lift.drawing_ids" />
    <template #warning>
      <EmergencyNumbers v-if="danger" :kind="danger.kind" :numbers="danger.numbers" :estate="danger.estate" />
    </template>
  </Questions>
  <NotHandedIn
    v-else-if="motion && ballot && held"
    title="投票"
    :who="homesOf(ballot)"
    :words="held.words"
    :no-network="noNetwork"
    :paper="endMoment(motion.closes_at) + '截止'"
    :waits="!!request"
    @again="again"
  >
    <EmergencyNumbers v-if="remark.isUnread.value" />
  </NotHandedIn>
  <Screen
    v-else-if="motion && ballot && shows === 'dispute'"
    title="投票"
    :who="homesOf(ballot)"
    :aloud="['您家的票先不算', '家里有房主不同意']"
  >
    <view class="ask">您家的票先不算</view>
    <view class="lead plain">家里有房主不同意投的票。{{ beforeResult(motion) }}商量好，就算数。</view>
    <template #foot><button class="do" @click="go('motion/dispute', { id, voter: ballot.voter_id })">怎么商量</button></template>
  </Screen>
  <Screen v-else-if="motion && ballot && shows === 'answered'" title="投票" :who="homesOf(ballot)" :aloud="['房主已经投了', '以房主投的为准，您不用再投。']">
    <view class="ask">房主已经投了</view>
    <view class="lead plain">以房主投的为准，您不用再投。</view>
    <template #foot><button v-if="next" class="do" @click="goOn">接着投</button><NextButton v-else /></template>
  </Screen>
  <Screen v-else-if="motion && ballot && shows === 'done'" title="投票" first>
    <view v-if="ballot.doubt" class="ask">{{ ballot.doubt.note }}</view>
    <view v-else class="ask huge good">{{ others ? '您家的票投好了' : '投好了' }}</view>
    <view class="counted phrased">{{ phrases(countedOf(motion, ballot)) }}</view>
    <OtherHomes :homes="offer.homes.value" />
    <LiftObjection :ballot="ballot" />
    <MarkList v-if="!isYesOrNo(motion)" :vote="motion" :ballot="ballot" />
    <view class="paper">
      <view class="facts first">
        <template v-if="isYesOrNo(motion)">
          <view class="name">{{ helps ? '您选的' : ballot.doubt ? '票上写的' : '您家选的' }}</view><view class="value">{{ choiceWord(ballot.choice) }}</view>
        </template>
        <view class="name">谁投的</view><view class="value">{{ casterOf(ballot) }}</view>
        <view class="name">房子</view><view class="value">{{ home }}</view>
        <view class="name">时间</view><view class="value">{{ moment(ballot.cast_at!) }}</view>
        <view class="name">回执号</view><view class="value">{{ receiptNumber(ballot.receipt?.digest ?? '') }}</view>
      </view>
    </view>
    <HoldNote :hold="motion.hold" open />
    <view class="paper list">
      <button class="row" @click="change">
        <view>
          <view class="strong">{{ others ? '不合您的意思，您自己投' : '想改一改' }}</view>
          <view class="small">{{ endMoment(motion.closes_at) }}以前都可以{{ others ? '，以您投的为准' : '' }}</view>
        </view>
      </button>
    </view>
    <DenialLink :ballot="ballot" />
    <ShareButton :label="shared ? '链接复制好了' : '请邻居也来投'" :link="link" calm @sent="shared = true" />
    <button v-if="others && ballot.as === 'owner'" class="more" @click="go('motion/dispute', { id, voter: ballot.voter_id })">{{ isOwnPaper(ballot) && !ballot.accepted ? '家里别人签的' : '不是我投的' }}，我不同意 ›</button>
    <button class="more" @click="goHome">回首页 ›</button>
    <template #foot>
      <view class="say">{{ next ? `您还有一户：${homesOf(next)}` : '结果出来，这里能看到' }}</view>
      <button v-if="next" class="do" @click="goOn">接着投</button><NextButton v-else />
    </template>
  </Screen>
  <MessageScreen v-else-if="motion?.why_not_as === 'agent'" title="投票" :who="shortTitle(motion.title)" head="这次不能代投" :line="motion.why_not" />
  <Screen v-else-if="motion?.why_not" title="投票" :who="shortTitle(motion.title)" :aloud="['这次投票，由原来的房主投', '以后的投票，由您投。']">
    <view class="ask">这次投票，由原来的房主投</view>
    <view class="lead plain">投票名册上还是原来的房主。以后的投票，由您投。发起这次投票以前就过户了的，请找社区改名册。</view>
    <template #foot><button class="do" @click="goHome">知道了</button></template>
  </Screen>
  <Opening v-else title="投票" :failed="failed ?? waiting.failed.value" @again="open" />
</template>
<style>
.large .ask.above-terms { font-size: var(--say); }
.counted { margin: 8px 0 26px; font-size: var(--say); line-height: 1.4; }
</style>
