<script setup lang="ts">
// A survey, filled in for one's home or for oneself.
import { onShareAppMessage, onShow } from '@dcloudio/uni-app'
import { computed, ref, watch } from 'vue'
import AnswerScreen from '../../answers/AnswerScreen.vue'
import { useWaitingAnswer } from '../../answers/waiting'
import { call, Refused } from '../../api/call'
import NextButton from '../../next/NextButton.vue'
import ForwardButton from '../../parts/ForwardButton.vue'
import ListRow from '../../parts/ListRow.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import Questions from '../../parts/Questions.vue'
import Screen from '../../parts/Screen.vue'
import { address, go, replaceBy } from '../../platform/navigate'
import { askForNews, learnNews } from '../../platform/news'
import { onPageLoad } from '../../platform/params'
import { large } from '../../platform/screen'
import { shareCard } from '../../platform/share'
import EmergencyNumbers from '../../report/EmergencyNumbers.vue'
import { forgetBallotDraft, keepBallotDraft, keepDraft, readBallotDraft, readDraft, type Draft } from '../../use/draft'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import { day, endDay, near } from '../../words/dates'
import type { Answers } from '../../words/form'
import { sayAddress, withPlace } from '../../words/homes'
import { useRemark } from './remark'
import RemarkDanger from './RemarkDanger.vue'

const id = ref('')
const draft = ref<Draft>()
const ready = ref(false)
const again = ref(false)
const { data: ownSurvey, failed, show } = useQuery(() => 'survey.' + id.value, () =>
  call('get', '/api/v1/surveys/{id}', { path: { id: id.value } }),
)
const waiting = useWaitingAnswer('survey', id)
const { requestId, request, matter } = waiting
const survey = computed(() => (requestId.value ? matter.value?.survey : ownSurvey.value))
const showsState = computed(() => (matter.value?.can_answer ? !!matter.value.state && !again.value : true))
const homes = computed(() => ownSurvey.value?.my_responses ?? [])
const changed = ref('') // the home whose entered answer is being changed
const home = computed(() => homes.value.find((r) => r.property_id === changed.value) ?? homes.value.find((r) => !r.answered) ?? homes.value[0])
const given = computed(() => (matter.value?.given ?? home.value)?.answers as Answers | undefined)
const who = computed(() => (request.value ? `${request.value.estate} ${request.value.label}` : sayAddress(survey.value!.audience, home.value?.label ?? '')))
const fullTitle = computed(() => withPlace(survey.value?.audience.label, survey.value?.title))
const entered = computed(() => homes.value.filter((r) => r.entered_consent))
const isChecked = ref(false) // the owner has seen what staff entered
const consentQuestion = computed(() => survey.value?.questions.find((q) => q.consent)?.label ?? '')
const enteredHead = computed(() => (entered.value.some((r) => r.accepted) ? '社区计入了您家的问卷' : '工作人员替您家填了问卷'))
const sayEntered = (r: { label: string; entered_consent?: string; accepted?: boolean }) => `${r.label}${r.accepted ? '用手机' : ''}填的是“${r.entered_consent}”`
function change(propertyId: string) {
  changed.value = propertyId
  again.value = true
}
const remark = useRemark()
const { danger } = remark
const isFinished = ref(false) // she has tapped 交上去
const write = useWrite(() => (requestId.value ? waiting.name() : 'survey.' + id.value), (sent) => {
  waiting.noteSent(sent)
  remark.read() // once more, if the connection was down
  again.value = false
  changed.value = ''
  draft.value = undefined
  forgetBallotDraft(id.value) // the next person at this phone must not find the answers
})
const { running, refused, noNetwork, held } = write
waiting.follow(refused)
const open = computed(() => survey.value?.status === 'open')

const longestTitle = 8 // characters that fit the bar
const subject = computed(() => survey.value?.title.replace(survey.value.audience.label ?? '', '') ?? '')
const title = computed(() => (subject.value && subject.value.length <= longestTitle ? subject.value : '问卷调查'))
const thanks = computed(() => (survey.value?.unit === 'person' ? '您已经填好了' : '您家已经填好了'))
const anonymity = ['这份问卷是匿名的', '工作人员看不到谁填过，也看不到哪份是您填的。所以交上去以后不能再改。', '用手机填的不到5份时，为了保密，这几份都不算进结果。']
const whichHome = computed(() => {
  const done = homes.value.filter((r) => r.answered).length
  return survey.value?.unit === 'household' && homes.value.length > 1 ? `${done ? `已经交了${done}份。` : ''}每户填一份，现在填${home.value!.label}的。` : ''
})
const preface = computed(() =>
  [whichHome.value, ...(survey.value?.anonymous ? anonymity : []), survey.value?.intro ?? ''].filter(Boolean),
)
// Characters of an introduction that fit between the first question and its answers.
const longestHint = large.value ? 0 : 40
// The introduction's last line says that answers are read by door. It needs no screen of its own.
const doorNotice = computed(() => (survey.value?.by_door && survey.value.intro?.split('\n').pop()) || '')
const ownIntro = computed(() => (survey.value?.intro ?? '').replace(doorNotice.value, '').trim())
const needsPreface = computed(() => {
  const intro = ownIntro.value
  const isBrief = !intro || (intro.length <= longestHint && title.value === subject.value)
  return !!whichHome.value || !!survey.value?.anonymous || !isBrief
})
const link = computed(() => address('door/index', { scene: 'q:' + id.value }))
onShareAppMessage(() => shareCard(fullTitle.value, link.value))
const started = ref(false)
watch(() => home.value?.property_id, () => (started.value = false))

onPageLoad((q) => {
  id.value = q.id ?? ''
  requestId.value = q.request ?? ''
  start()
})
onShow(() => ready.value && entered.value.length && show()) // she may come back from denying an answer
async function start() {
  await (requestId.value ? waiting.show() : show())
  if (failed.value instanceof Refused) return replaceBy('door/index', { scene: 'q:' + id.value })
  if (requestId.value) draft.value = readBallotDraft(id.value)
  else if (survey.value) draft.value = await readDraft(id.value, survey.value.anonymous)
  ready.value = true
  learnNews()
}
const noteRemark = (answers: Answers) =>
  remark.note(survey.value!.questions, answers, (request.value ?? home.value)?.property_id)
function keep(answers: Answers, ticked: string[]) {
  isFinished.value = false
  noteRemark(answers)
  if (requestId.value) keepBallotDraft(id.value, { answers, ticked }) // the server stores no draft of hers
  else keepDraft(id.value, survey.value!.anonymous, { answers, ticked }, home.value?.property_id)
}
function finish(answers: Answers, ticked: string[]) {
  isFinished.value = true
  noteRemark(answers)
  // WeChat's panel would cover the emergency numbers.
  if (!danger.value && !remark.isUnread.value) {
    if (requestId.value) askForNews('answer')
    else askForNews('survey')
  }
  if (requestId.value) {
    const body = { survey_id: id.value, answers, sensitive_consents: ticked }
    return write.submit('您填的', 'survey/fill', 'put', '/api/v1/me/bindings/{id}/answer', { path: { id: requestId.value }, body })
  }
  const body = { answers, property_id: home.value?.property_id, sensitive_consents: ticked }
  write.submit('您填的', 'survey/fill', 'put', '/api/v1/surveys/{id}/response', { path: { id: id.value }, body })
}
</script>
<template>
  <RemarkDanger
    v-if="survey && danger && isFinished && !running && !refused"
    :title="title"
    :danger="danger"
    :status="held ? '问卷还没有交上去' : '问卷交好了'"
    :anonymous="survey.anonymous"
    @report="survey.anonymous ? remark.openBlankReport() : remark.openReport()"
    @dismiss="remark.forget"
  />
  <NotHandedIn v-else-if="survey && held" :title="title" :who="survey.title" :words="held.words" :no-network="noNetwork" @again="write.again">
    <EmergencyNumbers v-if="remark.isUnread.value" />
  </NotHandedIn>
  <AnswerScreen v-else-if="request && matter && showsState" :title="title" :request="request" :matter="matter" :link="link" @change="again = true" />
  <Screen v-else-if="survey && entered.length && !isChecked && !again" :title="title" :who="survey.title" :aloud="[enteredHead, consentQuestion, ...entered.map(sayEntered)]">
    <view class="ask">{{ enteredHead }}</view>
    <view class="lead plain">{{ consentQuestion }}</view>
    <template v-for="r in entered" :key="r.property_id">
      <view class="paper"><view class="strong">{{ sayEntered(r) }}</view></view>
      <view class="paper list">
        <button v-if="open" class="row" @click="change(r.property_id)">
          <view>
            <view class="strong">不对，我自己填</view>
            <view class="small">{{ endDay(survey.closes_at) }}以前都可以</view>
          </view>
        </button>
        <ListRow v-if="r.denial_status" head="您家说过“不是我答的”" line="看核实的情况" @open="go('doubts/entered', { id: r.entry_id })" />
        <ListRow v-else-if="r.entry_id" head="不是我答的" line="告诉街道" @open="go('doubts/entered', { id: r.entry_id, deny: '1' })" />
      </view>
    </template>
    <view v-if="!open" class="lead">已经截止了，不能再改。</view>
    <template #foot>
      <button v-if="open && !home?.answered" class="do" @click="isChecked = true">没错，填下一户</button>
      <NextButton v-else />
    </template>
  </Screen>
  <Screen v-else-if="survey && home?.answered && !again" :title="title" :who="fullTitle" :aloud="[thanks]">
    <view class="ask huge good">{{ thanks }}</view>
    <view class="lead plain">谢谢您。{{ home.answered_at ? near(home.answered_at) + '交的。' : '' }}</view>
    <view v-if="home.final" class="lead">{{ survey.anonymous ? '这份问卷是匿名的，交了就不能再改。' : '业主已经填过，以业主填的为准。' }}</view>
    <view v-else-if="open" class="paper list">
      <button class="row" @click="again = true">
        <view>
          <view class="strong">想改一改</view>
          <view class="small">{{ endDay(survey.closes_at) }}以前都可以</view>
        </view>
      </button>
    </view>
    <ForwardButton v-if="open" :link="link" />
    <template #foot><NextButton /></template>
  </Screen>
  <Screen
    v-else-if="survey && ready && open && needsPreface && !started && !again"
    :title="title"
    :who="endDay(survey.closes_at) + '截止'"
    :aloud="[survey.title, ...preface]"
  >
    <view class="ask">{{ survey.title }}</view>
    <view v-if="whichHome" class="lead plain">{{ whichHome }}</view>
    <view v-if="survey.anonymous" class="paper">
      <view class="strong">{{ anonymity[0] }}</view>
      <view>{{ anonymity[1] }}</view>
      <view>{{ anonymity[2] }}</view>
    </view>
    <view v-if="survey.intro" class="lead plain text">{{ survey.intro }}</view>
    <ForwardButton :link="link" />
    <template #foot><button class="do" @click="started = true">{{ draft ? '接着填' : '开始填' }}</button></template>
  </Screen>
  <Questions
    v-else-if="survey && ready && open"
    :title="title"
    :who="survey.anonymous ? '匿名填写' : who"
    :place="request?.estate ?? survey.audience.label"
    :waits="!!request"
    :final="survey.anonymous"
    :questions="survey.questions"
    offers-unknown
    :first-hint="needsPreface || large ? '' : ownIntro"
    :first-note="needsPreface ? '' : doorNotice"
    :last-note="doorNotice"
    :link="needsPreface ? '' : link"
    :review="again && !!given"
    :begun="given ? { answers: given, ticked: Object.keys(given) } : draft"
    :until="endDay(survey.closes_at)"
    :running="running"
    :refused="refused"
    @keep="keep"
    @finish="finish"
  >
    <template #warning>
      <EmergencyNumbers v-if="danger" :kind="danger.kind" :numbers="danger.numbers" :estate="danger.estate" />
    </template>
  </Questions>
  <Screen v-else-if="survey && ready" :title="title" :who="survey.title">
    <view class="ask">{{ survey.status === 'scheduled' ? `调查还没有开始，${day(survey.opens_at)}开始` : '调查已经截止了' }}</view>
    <template #foot><NextButton /></template>
  </Screen>
  <Opening v-else :title="title" :failed="failed ?? waiting.failed.value" @again="start" />
</template>
