<script setup lang="ts">
// A home's settled balance: what it is, what to do about it, and how it was computed.
import { computed } from 'vue'
import NextButton from '../next/NextButton.vue'
import { go, replaceBy } from '../platform/navigate'
import { yuanAndFen } from '../words/amounts'
import { dated } from '../words/dates'
import { factsOfPayment, hasCertificate, sayWhosePledge, type Pledge } from '../words/pledge'
import { listBurden, listOwnPart, sayNext, sayOwnBalance, sayShare, type Settlement } from '../words/settlement'
import CallRow from './CallRow.vue'
import ListRow from './ListRow.vue'
import PaymentFacts from './PaymentFacts.vue'
import Screen from './Screen.vue'
import SumList from './SumList.vue'

const props = defineProps<{ pledge: Pledge; settlement: Settlement; strip: string; telephone?: string }>()
defineOptions({ options: { virtualHost: true } })
const head = computed(() => sayOwnBalance(props.settlement))
const next = computed(() => sayNext(props.settlement, props.pledge.refund_due_fen))
const facts = computed(() => factsOfPayment(props.pledge))
const parts = computed(() => {
  const s = props.settlement
  return [
    { name: '怎么算的', note: `${dated(s.confirmed_at ?? '')}算的：${s.reason}`, sums: listBurden(s) },
    { name: '您家的一份', note: sayShare(s) + sayWhosePledge(props.pledge), sums: listOwnPart(s) },
  ]
})
const aloud = computed(() => [
  head.value,
  next.value,
  ...facts.value.flatMap((fact) => [fact.name, fact.value]),
  ...parts.value.flatMap((part) => [part.name, part.note, ...part.sums.map((sum) => sum.name + yuanAndFen(sum.fen))]),
])
const mayAnswer = computed(() => props.settlement.requested_fen > 0 && !props.pledge.own?.away)
</script>
<template>
  <Screen title="电梯结算" :who="pledge.contributor.label ?? ' '" :aloud="aloud" :strip="strip">
    <slot />
    <view class="ask">{{ head }}</view>
    <view v-if="next" class="lead">{{ next }}</view>
    <view v-if="settlement.reshared" class="lead">出钱的住户后来有变动，这是重新分过的数。</view>
    <view v-if="mayAnswer && settlement.declined_on" class="paper list">
      <ListRow head="改主意了，愿意补" @open="replaceBy('lift/topup', { id: pledge.id })" />
    </view>
    <PaymentFacts :facts="facts" />
    <view v-for="part in parts" :key="part.name" class="paper">
      <view class="sub">{{ part.name }}</view>
      <view class="small text">{{ part.note }}</view>
      <SumList :sums="part.sums" />
    </view>
    <view class="paper list">
      <ListRow v-if="!pledge.own?.away" head="钱花到哪里去了" @open="go('lift/funds', { id: pledge.purpose.id })" />
      <ListRow v-if="hasCertificate(pledge)" head="看出资证明" @open="go('text/paper', { pledge: pledge.id })" />
      <CallRow v-if="telephone" name="看不明白，问社区" :number="telephone" />
    </view>
    <template #foot>
      <button
        v-if="mayAnswer && !settlement.declined_on"
        class="do"
        @click="replaceBy('lift/topup', { id: pledge.id })"
      >
        去回话
      </button>
      <NextButton v-else :after="pledge.id" />
    </template>
  </Screen>
</template>
