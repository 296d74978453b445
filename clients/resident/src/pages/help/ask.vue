<script setup lang="ts">
// Let a child vote for one, this once.
import { onShareAppMessage } from '@dcloudio/uni-app'
import { computed, ref, watch } from 'vue'
import { call } from '../../api/call'
import { loadAllPages } from '../../api/pages'
import NextButton from '../../next/NextButton.vue'
import ListRow from '../../parts/ListRow.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { address } from '../../platform/navigate'
import ShareButton from '../../platform/ShareButton.vue'
import { onPageLoad, type PageParams } from '../../platform/params'
import { shareCard } from '../../platform/share'
import { shieldFromSecondTap } from '../../platform/taps'
import { inEstate } from '../../use/estates'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import { endDay } from '../../words/dates'
import { homesOf, isToCast, type Ballot } from '../../words/motion'
import { shortTitle } from '../../words/plain'

const sent = ref(false)
const shared = ref(false) // WeChat's list of chats was opened; it does not say whether the card went
const isOwnToCast = (b: Ballot) => b.as === 'owner' && isToCast(b) && b.voter_id === (named.value.voter ?? b.voter_id)
const named = ref<PageParams>({}) // the vote and the voter from whose ballot one came
const motions = useQuery(() => 'open', () => loadAllPages((page) => call('get', '/api/v1/motions', { query: { status: 'open', ...page } })))
const grants = useQuery(() => 'grants', () => call('get', '/api/v1/me/grants', {}))
const WHICH = '请孩子帮您投哪一票？'
const told = computed(() => grants.data.value?.items.find((g) => g.id === named.value.id)) // a message led here
const isTold = (b: Ballot) => !told.value || b.properties.some((own) => told.value!.properties.some((p) => p.id === own.id))
const choices = computed(() =>
  (motions.data.value?.items ?? [])
    .filter((m) => m.id === (named.value.motion || told.value?.motion_id || m.id))
    .flatMap((m) => m.my_ballots.filter((b) => isOwnToCast(b) && isTold(b)).map((b) => ({ motion: m, ballot: b }))),
)
const only = computed(() => (choices.value.length === 1 ? choices.value[0] : undefined))
const motion = computed(() => only.value?.motion)
const ballot = computed(() => only.value?.ballot)
const isForBallot = (g: { properties: { id: string }[] }) => g.properties.some((p) => ballot.value?.properties.some((own) => own.id === p.id))
const grant = computed(() =>
  grants.data.value?.items.find((g) => g.as === 'principal' && g.motion_id === motion.value?.id && isForBallot(g) && ['offered', 'pending', 'active'].includes(g.status)),
)
const hasAsked = computed(() => !!grant.value && (sent.value || shared.value || grant.value.status === 'active'))
const link = computed(() => address('help/child', { token: grant.value?.token }))
const { running, refused, noNetwork, held, submit, again } = useWrite(() => 'grant.' + motion.value?.id, () => undefined)

onPageLoad((params) => {
  named.value = params
  open()
})
async function open() {
  await Promise.all([motions.show(), grants.show()])
  if (motion.value && !grant.value) offer()
}
function choose(motionId: string, voter: string) {
  shieldFromSecondTap()
  named.value = { motion: motionId, voter }
  if (!grant.value) offer()
}
/** offer makes the card ready before it is sent: WeChat does not wait for it. */
const offer = () =>
  submit('请孩子帮忙', 'help/ask', 'post', '/api/v1/me/grants', {
    body: { voter_id: ballot.value!.voter_id, motion_id: motion.value!.id, until: motion.value!.closes_at },
  })
const takeBack = () => submit('收回', 'help/ask', 'delete', '/api/v1/me/grants/{id}', { path: { id: grant.value!.id } })
onShareAppMessage(() => {
  shared.value = true
  return shareCard('请帮我投票：' + (motion.value?.question ?? ''), link.value)
})
watch(link, () => {
  sent.value = false
  shared.value = false
})
watch(hasAsked, shieldFromSecondTap)
</script>
<template>
  <Screen v-if="motion && ballot" title="请人帮忙" :who="homesOf(ballot)" :aloud="['请孩子帮您投票', '点下面的按钮，在微信里选您的孩子，发过去就行。']">
    <view class="ask">请孩子帮您投票</view>
    <view class="lead plain">{{ grant?.status === 'active' ? '孩子已经答应了，等他投。' : '点下面的按钮，在微信里选您的孩子，发过去就行。' }}</view>
    <view class="paper">
      <view class="facts first">
        <view class="name">帮您投</view><view class="value">{{ shortTitle(motion.title) }}</view>
        <view class="name">到哪天</view><view class="value">{{ endDay(motion.closes_at) }}</view>
      </view>
    </view>
    <view class="points">
      <view class="point">只能帮您投这一次</view>
      <view class="point">您自己投的，永远算数</view>
      <view class="point">他没投以前，您可以收回</view>
    </view>
    <button v-if="grant" class="more" @click="takeBack">不用了，收回 ›</button>
    <template #foot>
      <view v-if="refused || held" class="say now">{{ refused || `${noNetwork ? '手机没有网' : '社区的系统没有回应'}，还没有${grant ? '收回' : '准备好'}` }}</view>
      <view v-else-if="sent" class="say">链接复制好了，发给孩子</view>
      <NextButton v-if="hasAsked" :after="motion.id" />
      <ShareButton v-if="grant?.token" label="发给孩子" :link="link" :calm="hasAsked" @sent="sent = true" />
      <button v-else-if="!hasAsked" :class="['do', running ? 'off' : '']" @click="held ? again() : offer()">{{ running ? '正在准备' : '再请一次' }}</button>
    </template>
  </Screen>
  <Screen v-else-if="choices.length" title="请人帮忙" who="请人帮忙" :aloud="[WHICH, ...choices.map((c) => shortTitle(c.motion.title) + homesOf(c.ballot))]">
    <view class="ask">{{ WHICH }}</view>
    <view class="paper list">
      <ListRow
        v-for="c in choices"
        :key="c.motion.id + c.ballot.voter_id"
        :head="shortTitle(c.motion.title)"
        :line="inEstate(c.motion.estate_id, homesOf(c.ballot))"
        @open="choose(c.motion.id, c.ballot.voter_id)"
      />
    </view>
  </Screen>
  <Screen v-else-if="motions.data.value" title="请人帮忙" who="请人帮忙" :aloud="['现在没有要投的票']">
    <view class="ask">现在没有要投的票</view>
    <template #foot><NextButton /></template>
  </Screen>
  <Opening v-else title="请人帮忙" :failed="motions.failed.value" @again="open" />
</template>
