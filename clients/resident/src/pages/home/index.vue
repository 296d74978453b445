<script setup lang="ts">
// What waits for me: the most urgent on top, with the only filled button, then the tiles, then the rest.
import { onShow } from '@dcloudio/uni-app'
import { computed, ref } from 'vue'
import AnswerCard from '../../answers/AnswerCard.vue'
import { idOf, listMatters, openMatter, sayState, type OwnMatter } from '../../answers/matters'
import { sendAllAgain, waiting } from '../../api/write'
import { findPlace, listParams, listSteps, sayDue, type Step } from '../../next/steps'
import TopCard from '../../next/TopCard.vue'
import LineIcon from '../../parts/LineIcon.vue'
import ListRow from '../../parts/ListRow.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import SelfCheckLink from '../../parts/SelfCheckLink.vue'
import SponsorLine from '../../parts/SponsorLine.vue'
import { demoOwners } from '../../platform/demo'
import { go } from '../../platform/navigate'
import { readStored, removeStored, writeStored } from '../../platform/store'
import { shieldFromSecondTap } from '../../platform/taps'
import TryOut from '../../platform/TryOut.vue'
import { lateFilesNote } from '../../report/latefiles'
import { isReport } from '../../report/sending'
import UnsentCards from '../../report/UnsentCards.vue'
import { inEstate, nameEstate } from '../../use/estates'
import { useHome } from '../../use/home'
import { isOnlyToAnswer, listOpenRequests, listResumable, resume, type Binding } from '../../use/request'
import { findHome } from '../../use/scanned'
import { dated } from '../../words/dates'
import { sayHomes } from '../../words/homes'
import { sayHappening } from '../../words/notice'
import { listConcerns, sayConcern, sayRequest } from '../../words/request'
import { sayStale } from '../../words/stale'
import { hasUnlistedNotices, listDoubted, listLedLifts, listLiftWays, listMoney, listOfferWays, listResults, listUpcoming, type Way } from '../../words/todo'
import { isOn, listHappenings, sayRenewal, sayWhen } from '../../words/works'
import OtherHomes from '../bind/OtherHomes.vue'
import RequestCard from './RequestCard.vue'
import { useUnread } from './unread'

const MOST_POSTED = 3
const { data: home, at, failed, show } = useHome()
const loggedOut = ref(false) // nothing is asked until somebody wants in again
onShow(() => {
  loggedOut.value = !!readStored('loggedOut')
  if (!loggedOut.value) show()
})
function enter() {
  removeStored('loggedOut')
  loggedOut.value = false
  show()
}

const { unread, passed } = useUnread(home)
const steps = computed(() => listSteps(home.value))
const outages = computed(() => home.value?.disruptions?.filter((d) => d.kind === 'outage' && isOn(d, 0) && d.notice_id !== steps.value[0]?.target_id) ?? [])
const news = computed(() => (home.value ? [...listLedLifts(home.value.homes), ...listDoubted(home.value), ...listUpcoming(home.value), ...listMoney(home.value)] : []))
/** placed puts the estate before the line of a row about a place, or about a vote or notice. */
const placed = (id: string | undefined, line: string) => inEstate(home.value!.places?.[id ?? ''] ?? id, line, home.value!.homes)
/** findDoor names a step's estate and home for somebody who has several. */
function findDoor(step: Step): string {
  const { homes, places } = home.value!
  const door = homes.length > 1 ? homes.find((h) => h.property_id === step.property_id)?.label : ''
  return [nameEstate(door ? step.property_id : places?.[step.target_id], homes), door].filter(Boolean).join(' ')
}
const sayStep = (step: Step) => [step.topic, findDoor(step), sayDue(step)].filter(Boolean).join(' · ')
const results = computed(() => (home.value ? listResults(home.value) : []))
// An outage or works of today and tomorrow has its row already.
const ownNotices = computed(() => home.value?.notices?.items.filter((n) => !home.value?.disruptions.some((d) => d.notice_id === n.id)) ?? [])
const posted = computed(() => home.value?.posted_notices ?? [])
// Of what is posted, an outage or works always has a row.
const shownPosted = computed(() => posted.value.filter((n, i) => i < MOST_POSTED || n.from))
const notices = computed(() => [...ownNotices.value, ...shownPosted.value])
const hasMoreNotices = computed(() => posted.value.length > shownPosted.value.length || (!!home.value && hasUnlistedNotices(home.value)))
const dismissed = ref(readStored<string[]>('dismissedHomes') ?? []) // 我家 still offers them
const offered = computed(() => home.value?.other_homes?.filter((h) => !dismissed.value.includes(h.property_id)) ?? [])
function dismissOffer() {
  shieldFromSecondTap()
  dismissed.value = [...dismissed.value, ...offered.value.map((h) => h.property_id)]
  writeStored('dismissedHomes', dismissed.value)
}
const renewals = computed(() => home.value?.renewals ?? [])
const workDays = computed(() =>
  ['今天', '明天'].flatMap((name, ahead) => {
    // Today's outage stands above already, and one that goes on tomorrow says so itself.
    const disruptions = (home.value?.disruptions ?? []).filter((d) => !isOn(d, 0) || (!ahead && d.kind !== 'outage'))
    const happenings = [
      ...listHappenings(disruptions, [], ahead).map((h) => ({ ...h, page: 'notice/detail', id: h.notice })),
      ...renewals.value.flatMap((r) => listHappenings([], r.days, ahead).map((h) => ({ ...h, page: 'renewal/index', id: r.estate_id, place: r.estate_id }))),
    ]
    return happenings.length ? [{ name, happenings }] : []
  }),
)
const liftWays = computed(() => listLiftWays(home.value?.homes.filter((h) => h.status === 'verified') ?? []))
const offerWays = computed(() => (home.value ? listOfferWays(home.value) : []))
const verified = computed(() => home.value?.homes.some((h) => h.status === 'verified'))
const requests = computed(() => listOpenRequests(home.value?.homes ?? []).filter((r) => !isOnlyToAnswer(r)))
const onlyToAnswer = computed(() => home.value?.homes.find(isOnlyToAnswer))
const topRequest = computed(() => (verified.value || steps.value.length ? undefined : requests.value[0]))
const otherRequests = computed(() => requests.value.filter((r) => r !== topRequest.value))
const topConcern = computed(() => (topRequest.value?.needs_name || topRequest.value?.in_review ? undefined : topRequest.value?.concerns?.[0]))
const concerns = computed(() => listConcerns(home.value?.homes ?? []).filter(({ concern }) => concern.id !== topConcern.value?.id))
const answers = computed(() => listMatters(home.value?.homes ?? [], 'answers'))
const topAnswer = computed(() => (verified.value || steps.value.length || topRequest.value ? undefined : answers.value[0]))
const otherAnswers = computed(() => answers.value.filter((a) => a !== topAnswer.value))
function sayAnswered({ request, matter }: OwnMatter): string {
  if (matter.instead) return `${request.label}，${matter.title}。${matter.instead}`
  const number = matter.state === 'not_counted' && request.telephone ? `。社区电话 ${request.telephone}` : ''
  return `${request.label}，${matter.title}${number}`
}
const resumable = computed(() => (home.value ? listResumable(home.value) : []))
// The top card says it where nothing else is there, and a row that leads on says it too.
const saysPassed = computed(() => passed.value.length > 0 && !steps.value.length && !offered.value.length)
const passedRows = computed(() => (saysPassed.value ? [] : passed.value.filter((b) => !resumable.value.some((r) => r.id === b.id))))
const openRequest = (request: Binding) => go('bind/request', { id: request.id })
const ownHomes = computed(() => home.value?.homes.filter((h) => h.status !== 'rejected'))
const place = computed(() => sayHomes(ownHomes.value?.map((h) => ({ label: `${h.estate} ${h.label}` })) ?? [], 1) || '小区的事，大家一起定')
const communities = computed(() => [...new Set(home.value?.homes.map((h) => h.community))])
const title = computed(() => (communities.value.length === 1 && communities.value[0]) || '共缔')
const strip = computed(() => {
  const unsent = waiting.value.filter((w) => !isReport(w)).length // a report has its card
  return unsent ? `${unsent}件事还没有交上去，有网时会自动交` : lateFilesNote.value || sayStale(failed.value, at.value)
})
const retry = () => Promise.all([sendAllAgain(), show()])
const open = (w: Way) => go(w.page, w.params)
/** openList leads a newcomer, whose lists would be empty, to find her home first. */
function openList(section: string) {
  if (home.value?.homes.length || steps.value.length || home.value?.running.length) go('archive/list', { section })
  else findHome()
}
</script>
<template>
  <Screen v-if="loggedOut" title="共缔" first who=" ">
    <view class="ask">已经退出了</view>
    <view class="lead plain">这部手机里没有您的资料了。</view>
    <template #foot><button class="do" @click="enter">重新进来</button></template>
  </Screen>
  <Screen v-else-if="home" :title="title" first branded :who="place" :motto="!ownHomes?.length" :strip="strip">
    <template #tools>
      <button class="tool" :aria-label="unread ? `消息，${unread}条没看` : '消息'" @click="go('inbox/index')">
        <view :class="['pill', unread ? 'unread' : '']"><LineIcon name="bell" />消息</view>
      </button>
    </template>
    <UnsentCards />
    <TopCard v-if="steps.length" :step="steps[0]" :door="findDoor(steps[0])" />
    <OtherHomes v-else-if="offered.length" :homes="offered" first dismissible @dismiss="dismissOffer" />
    <AnswerCard v-else-if="topAnswer" :own="topAnswer" />
    <view v-else-if="!topRequest && ownHomes?.length" class="paper first top-card">
      <view class="sub">{{ saysPassed ? '您家核实好了' : '今天没有要办的事' }}</view>
      <view v-if="saysPassed && !resumable.length" class="lead">今天没有要办的事</view>
    </view>
    <RequestCard v-else-if="topRequest" :request="topRequest" :concern="topConcern" />
    <view v-else class="paper first top-card">
      <view class="sub">先找到您家</view>
      <view class="lead">找到了就能投票、看公告</view>
      <button :class="['do', demoOwners ? 'calm' : '']" @click="findHome()">找到您家</button>
      <TryOut v-if="demoOwners" first />
    </view>
    <view class="tiles places">
      <button class="tile place" @click="openList('motions')"><view class="badge"><LineIcon name="vote" /></view>投票</button>
      <button class="tile place" @click="openList('current')"><view class="badge"><LineIcon name="megaphone" /></view>公告</button>
      <button class="tile place" @click="go('report/say')"><view class="badge"><LineIcon name="messageSquareWarning" /></view>反映问题</button>
      <button class="tile place" @click="go('me/index')"><view class="badge"><LineIcon name="house" /></view>我家</button>
    </view>
    <view v-if="passedRows.length + resumable.length + otherRequests.length + concerns.length" class="paper list">
      <ListRow v-for="r in passedRows" :key="r.id" head="核实好了" :line="placed(r.estate_id, r.label)" still />
      <ListRow v-for="r in resumable" :key="r.id" head="接着办之前的事" :line="placed(r.estate_id, r.label + '，核实好了')" @open="resume(r, go)" />
      <ListRow v-for="c in concerns" :key="c.concern.id" :head="sayConcern(c.concern, c.request).head" :line="placed(c.request.estate_id, sayConcern(c.concern, c.request).line)" @open="openRequest(c.request)" />
      <ListRow v-for="r in otherRequests" :key="r.id" :head="sayRequest(r).head" :line="placed(r.estate_id, [r.label, sayRequest(r).line].filter(Boolean).join('，'))" @open="openRequest(r)" />
    </view>
    <view v-if="otherAnswers.length" class="paper list">
      <ListRow
        v-for="a in otherAnswers"
        :key="a.request.id + idOf(a.matter)"
        :head="sayState(a.matter).head"
        :line="placed(a.request.estate_id, sayAnswered(a))"
        :still="a.request.status !== 'pending' && !a.matter.instead"
        @open="openMatter(a, go)"
      />
    </view>
    <view v-if="outages.length" class="paper list">
      <ListRow v-for="d in outages" :key="d.notice_id" icon="dropletOff" :head="d.title" :line="placed(d.audience.id, sayWhen(d))" @open="go('notice/detail', { id: d.notice_id })" />
    </view>
    <template v-if="steps.length > 1">
      <view class="part">还有{{ steps.length - 1 }}件事</view>
      <view class="paper list first">
        <ListRow v-for="(s, i) in steps.slice(1)" :key="i" :icon="findPlace(s).icon" :head="s.title" :line="sayStep(s)" @open="go(findPlace(s).page, listParams(s))" />
      </view>
    </template>
    <view v-if="news.length" class="paper list">
      <ListRow v-for="w in news" :key="w.key" :head="w.head" :line="placed(w.place, w.line)" @open="open(w)" />
    </view>
    <OtherHomes v-if="steps.length" :homes="offered" dismissible @dismiss="dismissOffer" />
    <view v-for="d in workDays" :key="d.name">
      <view class="part">{{ d.name }}的施工安排</view>
      <view class="paper list first">
        <ListRow v-for="h in d.happenings" :key="h.key" :head="h.head" :line="placed(h.place, h.line)" @open="go(h.page, { id: h.id })" />
      </view>
    </view>
    <template v-if="notices.length">
      <view class="part">公告</view>
      <view class="paper list first">
        <ListRow v-for="n in notices" :key="n.id" :head="n.title" :line="placed(n.id, sayHappening(n) || [n.issuer, dated(n.published_at)].filter(Boolean).join('，'))" @open="go('notice/detail', { id: n.id })" />
        <ListRow v-if="hasMoreNotices" :head="`现在的公告，一共${(home.notices?.total ?? 0) + posted.length}条`" @open="go('archive/list', { section: 'current' })" />
      </view>
    </template>
    <view v-if="renewals.length + liftWays.length + offerWays.length + home.asked.total" class="paper list">
      <ListRow v-if="home.asked.total" icon="messageSquareWarning" head="我反映的" :line="home.asked.open ? `${home.asked.open}件正在办` : '办到哪一步'" @open="go('report/list')" />
      <ListRow
        v-for="r in renewals"
        :key="r.estate_id"
        icon="house"
        head="小区改造"
        :line="placed(r.estate_id, sayRenewal(r.works_done_bp, r.stopped_on))"
        @open="go('renewal/index', { id: r.estate_id })"
      />
      <ListRow v-for="w in liftWays" :key="w.key" icon="arrowUpDown" :head="w.head" :line="placed(w.params.home, w.line)" @open="open(w)" />
      <ListRow v-for="w in offerWays" :key="w.key" icon="hammer" :head="w.head" :line="placed(w.place, w.line)" @open="open(w)" />
    </view>
    <template v-if="results.length">
      <view class="part">刚结束的投票</view>
      <view class="paper list first">
        <ListRow v-for="w in results" :key="w.key" :head="w.head" :line="placed(w.place, w.line)" @open="open(w)" />
      </view>
    </template>
    <button v-if="verified" class="more" @click="go('archive/index')">往期：公告、会议、投票 ›</button>
    <button v-if="onlyToAnswer" class="more" @click="openRequest(onlyToAnswer)">想核实身份 ›</button>
    <TryOut />
    <SelfCheckLink />
    <SponsorLine :site="home.site" />
  </Screen>
  <Opening v-else :title="title" first :failed="failed" @again="retry"><UnsentCards /></Opening>
</template>
