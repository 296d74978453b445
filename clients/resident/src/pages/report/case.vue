<script setup lang="ts">
// A report, one's own or a neighbour's that one has joined: where it is; once answered, whether it is done.
import { computed, ref, watch } from 'vue'
import { call } from '../../api/call'
import { answered, findWaiting } from '../../api/write'
import { useNextAct } from '../../next/nextact'
import ChoiceButton from '../../parts/Choice.vue'
import FileGallery from '../../parts/FileGallery.vue'
import LineIcon from '../../parts/LineIcon.vue'
import ListRow from '../../parts/ListRow.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { dial } from '../../platform/media'
import { go, goBack, goHome } from '../../platform/navigate'
import { askForNews, lacksConsent, learnNews } from '../../platform/news'
import { onPageLoad } from '../../platform/params'
import { readStored, removeStored, writeStored } from '../../platform/store'
import { isSecondTap } from '../../platform/taps'
import DangerQuestion from '../../report/DangerQuestion.vue'
import EmergencyNumbers from '../../report/EmergencyNumbers.vue'
import { lateFilesNote } from '../../report/latefiles'
import { useReading } from '../../report/reading'
import { useSending } from '../../report/sending'
import SendScreen from '../../report/SendScreen.vue'
import { keepSeen, useQuery } from '../../use/query'
import { report } from '../../use/report'
import { useWrite } from '../../use/write'
import { askVerdict, dueOf, eventsOf, headOf, isLate, isOpen, mergedNote, ownRatingOf, picturesOf, questionOf, sayLacking, sayUrge, summaryMark, verdictsOf, type Case, type Verdict } from '../../words/complaint'
import { adviceFor, dangerOf } from '../../words/danger'
import { moment } from '../../words/dates'

const id = ref('')
const fresh = ref(false) // just handed in: behind it lies the empty form
const verdict = ref<Verdict>()
const why = ref('')
const lacksPhone = ref(false) // the report went without the number that she meant to leave
const reopened = ref<Case>() // as a danger
const { data, failed, refresh, show } = useQuery(() => 'case.' + id.value, load)
const ownId = computed<string>(() => data.value?.id ?? id.value)
const events = computed(() => (data.value ? eventsOf(data.value) : []))
const question = computed(() => data.value && questionOf(data.value))
const said = computed(() => question.value ?? events.value.find((e) => e.said))
const mayAdd = computed(() => data.value?.actions.includes('message'))
const relations: Record<string, string> = { merged_into: '一起办的那一件', absorbed: '并进来的那一件', split_from: '原来的那一件', split_off: '分出去的那一件' }
const related = computed(() => data.value?.related?.filter((other) => other.relation !== 'merged_into' || !data.value?.progress) ?? [])
const pictures = computed(() => (data.value ? picturesOf(data.value) : []))
const title = computed(() => (data.value?.joined ? '我也遇到的' : '我反映的'))
const what = computed(() => {
  const c = data.value
  if (!c) return ''
  return c.joined ? `${c.place}，${c.category_label}` : [c.estate || c.street, c.place].filter(Boolean).join(' ')
})
const open = computed(() => !!data.value && isOpen(data.value))
const danger = computed(() => data.value && dangerOf(data.value))
// She has seen the numbers after sending a report without words, so its page has only a link to the first.
const advice = computed(() => (open.value && danger.value && danger.value !== 'unchecked' ? adviceFor(danger.value) : []))
const rescue = computed(() => (danger.value === 'unchecked' ? data.value?.emergency_numbers[0]?.number : undefined))
const late = computed(() => !!data.value && isLate(data.value))
const office = computed(() => (late.value ? data.value?.overdue_telephone : undefined))
const urge = computed(() => sayUrge(office.value?.office))
// The call takes the foot, unless she has something else to do there.
const urgesInFoot = computed(() => !fresh.value && !question.value && !advice.value.length)
const lacking = computed(() => {
  const c = data.value
  return c && fresh.value && mayAdd.value && !c.last_message ? sayLacking(!c.estate_id && !c.place, lacksPhone.value) : ''
})
const strip = computed(() => (findWaiting('report.addition.' + ownId.value) ? '您补充的还没发出去，请打电话' : lateFilesNote.value))
const secrecy = computed((): string => (data.value?.secret && !data.value.joined ? '这件事为您保密。' : ''))
const rating = computed(() => (data.value ? ownRatingOf(data.value) : ''))
const mayRate = computed(() => !!data.value?.allowed.includes('rate'))
const mayReopen = computed(() => !!data.value?.allowed.includes('reopen'))
const asks = computed(() => mayRate.value || (mayReopen.value && verdict.value === 'bad'))
const labels = computed(() => verdictsOf(data.value))
const verdicts = computed((): Verdict[] => (mayRate.value ? ['good', 'fair', 'bad'] : ['bad']))
const label = computed(() => verdict.value && labels.value[verdict.value])
const summary = computed(() => (data.value?.summary ? `${summaryMark}：${data.value.summary}` : ''))
const number = computed(() => data.value?.number.replace(/(\d{3})(?=\d)/g, '$1 '))
const { running, refused, refusedCode, held, submit, again } = useWrite(() => 'rating.' + ownId.value, showUpdated)
const unresolvedName = () => 'report.unresolved.' + ownId.value
const unresolved = useSending(unresolvedName, showUpdated)
const { reading, read } = useReading(() => why.value, () => ({ estate_id: data.value?.estate_id }))
const onlyRated = ref(false) // her 没办好 reopened nothing, so nobody acts on a danger in its words
const ready = computed(() => verdict.value && (verdict.value !== 'bad' || why.value.trim()) && !running.value)

onPageLoad((q) => {
  id.value = q.id ?? ''
  fresh.value = !!q.fresh
  lacksPhone.value = !!q.nophone
  show()
})
watch(open, (is) => is && learnNews())
// Another reporter may have reopened the case while the question was on her screen.
watch([refusedCode, () => unresolved.refusedCode], (codes) => codes.includes('step_not_allowed') && refresh())
watch(ownId, () => (why.value = readStored<string>('draft.' + unresolvedName()) ?? ''))
watch(why, (draft) => (draft ? writeStored('draft.' + unresolvedName(), draft) : removeStored('draft.' + unresolvedName())))

/** load returns her own case in place of the one into which it was merged. */
async function load(): Promise<Case> {
  const get = (id: string) => call('get', '/api/v1/complaints/{id}', { path: { id } })
  const found = await get(ownId.value)
  if (!found.own_case_id) return found
  const own = await get(found.own_case_id)
  keepSeen('case.' + own.id, own)
  return own
}
const next = useNextAct(() => ownId.value)
watch([fresh, answered], next.load) // she has acted
const leadsOn = computed(() => !!next.step.value && !advice.value.length && !question.value)
const offerNews = () => isSecondTap('news') || askForNews('complaint')
/** leave offers messages to somebody who waits for the office, unless the panel would cover a danger. */
async function leave() {
  if (isSecondTap('leave')) return
  const waits = fresh.value || data.value?.last_message === 'resident' || data.value?.status === 'reopened'
  if (waits && !advice.value.length) await askForNews('complaint')
  if (leadsOn.value) next.proceed()
  else if (fresh.value) goHome()
  else goBack()
}
function handIn() {
  if (!ready.value) return
  const path = { id: ownId.value }
  if (verdict.value !== 'bad')
    return submit('您说的', 'report/case', 'post', '/api/v1/complaints/{id}/rating', { path, body: { resolved: true, stars: verdict.value === 'good' ? 5 : 3 } })
  if (mayReopen.value) unresolved.submit('您说的', 'report/case', 'post', '/api/v1/complaints/{id}/reopen', { path, body: { reason: why.value, stars: 1 } })
  else unresolved.submit('您说的', 'report/case', 'post', '/api/v1/complaints/{id}/rating', { path, body: { resolved: false, stars: 1, words: why.value } })
  read()
}
function showUpdated(updated: Case) {
  data.value = updated
  verdict.value = undefined
  onlyRated.value = !isOpen(updated) && updated.resolved === false
  if (!onlyRated.value) why.value = ''
  if (isOpen(updated) && updated.danger) reopened.value = updated
}
function reportAnew() {
  if (!report.text.includes(why.value)) report.text = `${why.value}\n${report.text}`.trim()
  go('report/check')
}
</script>
<template>
  <SendScreen
    v-if="reopened || unresolved.unsent"
    :title="title"
    :sending="unresolved"
    :filed="reopened"
    :expected="reading?.danger"
    :numbers="reading?.emergency_numbers"
    :estate="data?.estate_id"
    @done="reopened = undefined"
  />
  <Screen v-else-if="onlyRated && reading?.danger" :title="title" who="只记了评价，不会派人来" band="unsent" :aloud="['只记了评价，不会派人来', ...adviceFor(reading.danger)]">
    <view class="ask now">{{ adviceFor(reading.danger)[0] }}</view>
    <EmergencyNumbers :kind="reading.danger" :numbers="reading.emergency_numbers" :estate="data?.estate_id" headless />
    <template #foot><button class="do" @click="reportAnew">另外反映这件事</button></template>
  </Screen>
  <Screen
    v-else-if="data && asks"
    :title="title"
    :who="'编号 ' + number"
    :aloud="[askVerdict(data), said?.said ?? '', ...verdicts.map((v) => labels[v]), summary]"
    :after="!label"
    :inner="!mayRate"
    @back="verdict = undefined"
  >
    <view class="ask">{{ askVerdict(data) }}</view>
    <view class="answers-first">
      <view v-if="said" class="paper">
        <view class="small">{{ said.by }}说</view>
        <view class="quote">{{ said.said }}</view>
      </view>
      <view>
        <ChoiceButton v-for="v in verdicts" :key="v" :label="labels[v]" :note="mayReopen && v === 'bad' ? `说一句${labels.why}，会重新办` : ''" :on="verdict === v" @choose="verdict = v" />
      </view>
    </view>
    <view v-if="verdict === 'bad'" class="field">
      <textarea
        v-model="why"
        class="input words"
        :aria-label="labels.why"
        :maxlength="500"
        placeholder-class="hint"
        :placeholder="labels.why"
      />
    </view>
    <view v-if="data.joined" class="lead">{{ what }}</view>
    <view v-if="summary" class="lead">{{ summary }}</view>
    <FileGallery :files="pictures" />
    <template #foot>
      <view v-if="held || refused" class="say now">{{ refused || '还没有交上去，有网时会自动交' }}</view>
      <button v-if="held" class="do" @click="again">再试一次</button>
      <button v-else :class="['do', ready ? '' : 'off']" @click="handIn">{{ running ? '正在交' : label ? `提交：${label}` : '先选一个' }}</button>
    </template>
  </Screen>
  <Screen v-else-if="data" :title="title" :who="'编号 ' + number" :strip="strip" :aloud="[headOf(data), question?.said ?? '', ...advice, what, secrecy, dueOf(data), office && !urgesInFoot ? urge : '', lacking, rating, ...events.map((e) => e.words), office && urgesInFoot ? urge : '']">
    <view :class="['ask', late && !question ? 'now' : '']">{{ headOf(data) }}</view>
    <view v-if="question" class="paper">
      <view class="small">{{ question.by }}{{ moment(question.at) }}说</view>
      <view class="quote text">{{ question.said }}</view>
    </view>
    <EmergencyNumbers v-if="advice.length" :kind="danger" :numbers="data.emergency_numbers" :estate="data.estate_id" />
    <view v-if="data.danger_question" class="field">
      <DangerQuestion :case-id="data.id" :question="data.danger_question" @answered="data = $event" />
    </view>
    <view v-if="data.progress" class="lead plain">{{ mergedNote }}</view>
    <view v-if="what" class="lead plain">{{ what }}</view>
    <view v-if="secrecy" class="lead">{{ secrecy }}</view>
    <view v-if="dueOf(data)" :class="['lead', late ? 'plain' : '']">{{ dueOf(data) }}</view>
    <button v-if="office && !urgesInFoot" class="more" @click="dial(office.number)">{{ urge }} {{ office.number }}</button>
    <view v-else-if="late && !office" class="lead">可以到{{ data.secret ? '街道' : '社区或街道' }}问一问，报上面的编号。</view>
    <button v-if="rescue" class="more" @click="dial(rescue)">要是有危险，打 {{ rescue }}</button>
    <view v-if="lacking" class="paper warning">{{ lacking }}</view>
    <button v-if="advice.length && lacksConsent('complaint')" class="more" data-eventsync="true" @click="offerNews">打开微信提醒 ›</button>
    <view v-if="said && !question" class="paper">
      <view class="small">{{ said.by }}{{ moment(said.at) }}说</view>
      <view class="quote">{{ said.said }}</view>
    </view>
    <view v-if="rating" class="lead plain">{{ rating }}</view>
    <button v-if="mayReopen" class="more" @click="verdict = 'bad'">{{ data.lift_plan_id ? '还有意见' : labels.bad }}，请重新办 ›</button>
    <button v-else-if="onlyRated" class="more" @click="reportAnew">还要人来办，另外反映 ›</button>
    <FileGallery :files="pictures" />
    <view v-if="related.length" class="paper list">
      <ListRow v-for="other in related" :key="other.id" :head="relations[other.relation]" :line="'编号 ' + other.number" @open="go('report/case', { id: other.id })" />
    </view>
    <view class="part">一步一步</view>
    <view class="past">
      <view v-for="(e, i) in events" :key="i" class="event">
        <view :class="i ? '' : 'strong'">{{ e.words }}</view>
        <view v-if="e.said && e.said !== said?.said" class="text">{{ e.said }}</view>
        <view v-if="e.verdict" class="text">{{ e.verdict }}</view>
        <view class="small">{{ moment(e.at) }}</view>
      </view>
    </view>
    <button v-if="office && urgesInFoot && mayAdd" class="more" @click="go('report/add', { id: ownId })">补充情况 ›</button>
    <template #foot>
      <template v-if="office && urgesInFoot">
        <view class="say">打通了，报编号 <text class="strong">{{ number }}</text></view>
        <button class="do" @click="dial(office.number)">
          <view><LineIcon name="phone" />{{ urge }}</view>
          <view>{{ office.number }}</view>
        </button>
      </template>
      <view v-else :class="mayAdd ? 'pair' : ''">
        <button v-if="mayAdd" :class="['do', question ? '' : 'calm']" @click="go('report/add', { id: ownId })">{{ question ? '去回话' : '补充情况' }}</button>
        <button :class="['do', question ? 'calm' : '']" data-eventsync="true" @click="leave">{{ leadsOn ? next.label.value : '知道了' }}</button>
      </view>
    </template>
  </Screen>
  <Opening v-else title="我反映的" :failed="failed" @again="show" />
</template>
<style>
.large .answers-first { display: flex; flex-direction: column-reverse; } /* so that they all stay in sight */
</style>
