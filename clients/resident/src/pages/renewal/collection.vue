<script setup lang="ts">
// What a collection asks of one's home, with two equal answers. 愿意 leads to the paying page.
import { computed, reactive, ref } from 'vue'
import { call, type Schema } from '../../api/call'
import { useDenied } from '../../entries/denied'
import DeniedList from '../../entries/DeniedList.vue'
import NextButton from '../../next/NextButton.vue'
import LineIcon from '../../parts/LineIcon.vue'
import ListRow from '../../parts/ListRow.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { listTransferFacts, sayWarning } from '../../paying/bill'
import TransferFacts from '../../paying/TransferFacts.vue'
import { go, replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import { yuan } from '../../words/amounts'
import {
  adviseOnAmount,
  factsOfAmount,
  hasWordOnly,
  headOfAmount,
  isPayable,
  isReadOnly,
  isUnanswered,
  sayWhyNot,
  type Collection,
} from '../../words/collection'
import { sayStale } from '../../words/stale'

type Answer = Collection | Schema['PledgeBody']

const title = '小区筹资'
const WHO_SEES = ['您怎么答，社区看得到', '邻居看不到，只看得到总数']
const id = ref('')
const homeId = ref<string>()
const { data, at, failed, show } = useQuery(
  () => 'collection.' + id.value,
  () => call('get', '/api/v1/collections/{id}', { path: { id: id.value } }),
)
const home = computed(() => data.value?.homes.find((h) => h.property_id === homeId.value) ?? data.value?.homes[0])
const { denied, showDenied } = useDenied((entry) => !!entry.pledge_id && entry.pledge_id === home.value?.pledge_id)
const view = computed(() => {
  const c = data.value
  const h = home.value
  if (!c || !h) return undefined
  const isOwner = !isReadOnly(c, h)
  const isPromised = isPayable(c, h) && h.promised_fen >= h.asked_fen
  const showsAccount = !isOwner && isUnanswered(c, h)
  const isUnpaid = h.open_fen === h.asked_fen && !h.overpaid_fen && !h.arriving_fen
  return {
    isOwner,
    isPromised,
    account: showsAccount ? listTransferFacts({ pay_to: c.pay_to, remit_code: h.remit_code ?? '' }) : [],
    warning: showsAccount ? sayWarning(c) : '',
    head: headOfAmount(c, h),
    why: sayWhyNot(c, h),
    facts: factsOfAmount(c, h),
    advice: adviseOnAmount(c, h),
    asks: isOwner && isUnanswered(c, h),
    mayReconsider: isOwner && isPayable(c, h) && h.declined,
    mayDecline: isOwner && c.status === 'open' && h.asked_fen > 0 && !h.declined && isUnpaid,
    otherHomes: c.homes.filter((other) => other !== h),
  }
})
const aloud = computed(() => {
  const { head, why, facts, advice, asks } = view.value!
  return [head, why, ...facts.flatMap((fact) => [fact.name, fact.value]), advice, ...(asks ? WHO_SEES : [])]
})
const write = reactive(useWrite<Answer>(() => `collection.${id.value}.${home.value?.property_id}`, showAnswered))

const openBill = (): void => replaceBy('lift/pay', { id: home.value?.pledge_id })

function showAnswered(saved: Answer): void {
  if (!('homes' in saved)) return void show()
  data.value = saved
  if (view.value?.isPromised) openBill()
}

function answer(isWilling: boolean): void {
  const { property_id, asked_fen, unpaid_fen } = home.value!
  write.submit(
    isWilling ? `您愿意出的${yuan(unpaid_fen)}` : '您说的“这次不出”',
    'renewal/collection',
    'put',
    '/api/v1/collections/{id}/pledges/{property_id}',
    {
      path: { id: id.value, property_id },
      body: isWilling ? { amount_fen: asked_fen } : { amount_fen: 0, decline: true },
    },
  )
}

function sayUnpaid(): void {
  const ask = { path: { id: home.value!.pledge_id! }, body: { said_paid: false } }
  write.submit('您说的“还没交”', 'renewal/collection', 'put', '/api/v1/pledges/{id}/said-paid', ask)
}

onPageLoad((params) => {
  id.value = params.id ?? ''
  homeId.value = params.home
  show().then(() => home.value?.pledge_id && void showDenied())
})
</script>
<template>
  <NotHandedIn
    v-if="write.held"
    :title="title"
    :who="home?.label ?? ' '"
    :words="write.held.words"
    :no-network="write.noNetwork"
    @again="write.again()"
  />
  <Screen
    v-else-if="data && home && view"
    :title="title"
    :who="home.label"
    :aloud="aloud"
    :strip="sayStale(failed, at)"
    :step="home.property_id + view.head"
  >
    <view class="ask text">{{ view.head }}</view>
    <view v-if="view.why" class="lead">{{ view.why }}</view>
    <DeniedList :denied="denied" />
    <view class="paper collection-facts">
      <view class="facts first">
        <template v-for="fact in view.facts" :key="fact.name">
          <view class="name">{{ fact.name }}</view>
          <view class="value">{{ fact.value }}</view>
        </template>
      </view>
    </view>
    <view v-if="view.advice" class="lead">{{ view.advice }}</view>
    <template v-if="view.warning">
      <view class="part">{{ view.account.length ? '愿意出的话，转到这里' : '愿意出的话，请到社区交' }}</view>
      <TransferFacts v-if="view.account.length" :facts="view.account" />
      <view class="bill-warning"><LineIcon name="shieldAlert" />{{ view.warning }}</view>
    </template>
    <template v-if="view.asks">
      <view class="lead plain"><LineIcon name="eye" />{{ WHO_SEES[0] }}</view>
      <view><LineIcon name="eyeOff" />{{ WHO_SEES[1] }}</view>
    </template>
    <view class="paper list">
      <ListRow v-if="view.mayReconsider" :head="`改主意了，愿意出${yuan(home.asked_fen)}`" @open="answer(true)" />
      <ListRow v-if="hasWordOnly(home)" head="按错了，我还没交" @open="sayUnpaid" />
      <ListRow head="大家出了多少" :line="data.progress_words" @open="go('renewal/funds', { id: data.estate_id })" />
      <ListRow
        v-if="view.isOwner && (home.received_fen || home.in_kind_fen)"
        head="看出资证明"
        @open="go('text/paper', { pledge: home.pledge_id })"
      />
      <ListRow
        v-if="view.mayDecline && home.promised_fen && !view.asks && !home.said_paid_on"
        head="改主意了，这次不出"
        @open="answer(false)"
      />
      <ListRow
        v-for="other in view.otherHomes"
        :key="other.property_id"
        :head="`看${other.label}`"
        @open="homeId = other.property_id"
      />
    </view>
    <template #foot>
      <view v-if="write.slow" class="say strong">网慢，还在交。不用再按</view>
      <view v-else-if="write.refused" class="say now">{{ write.refused }}</view>
      <view v-else-if="view.asks" class="say tap-hint">按了不扣钱{{ view.mayDecline ? '，交钱以前可以改' : '' }}</view>
      <template v-if="view.asks">
        <button class="do calm" @click="answer(true)">愿意出{{ yuan(home.unpaid_fen) }}</button>
        <button v-if="view.mayDecline" class="do calm" @click="answer(false)">这次不出</button>
      </template>
      <button v-else-if="view.isPromised" class="do" @click="openBill">
        {{ home.said_paid_on ? '看这笔钱' : '看怎么交钱' }}
      </button>
      <NextButton v-else :after="home.pledge_id" />
    </template>
  </Screen>
  <Opening v-else :title="title" :failed="failed" @again="show" />
</template>
