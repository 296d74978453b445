<script setup lang="ts">
// A home's settled balance, how it was computed, and the answer to what it asks above the signed share.
import { computed } from 'vue'
import NextButton from '../next/NextButton.vue'
import CallRow from '../parts/CallRow.vue'
import ListRow from '../parts/ListRow.vue'
import Screen from '../parts/Screen.vue'
import SumList from '../parts/SumList.vue'
import { showDialog } from '../platform/dialog'
import { go } from '../platform/navigate'
import { saySettledAdvance } from '../words/advance'
import { yuan, yuanAndFen } from '../words/amounts'
import { dated } from '../words/dates'
import { hasCertificate, sayLeaving, sayWhosePledge, type Pledge } from '../words/pledge'
import { listBurden, listOwnPart, sayNext, sayOwnBalance, sayShare, type Settlement } from '../words/settlement'
import { isAsked, sayWaiting } from './bill'

const props = defineProps<{
  pledge: Pledge
  settlement: Settlement
  hasAdvanced: boolean // the home has advanced the subsidy of a lift that goes ahead
  strip: string
  telephone?: string
  trouble: string // why her last tap has not counted yet
}>()
const emit = defineEmits<{ answer: [accepts: boolean]; pay: [] }>()
defineOptions({ options: { virtualHost: true } })
const head = computed(() => sayOwnBalance(props.settlement))
const next = computed(() => sayLeaving(props.pledge) || sayNext(props.settlement, props.pledge.refund_due_fen))
const advance = computed(() => (props.hasAdvanced ? saySettledAdvance(props.settlement.outside_fen) : ''))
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
  advance.value,
  ...parts.value.flatMap((part) => [part.name, part.note, ...part.sums.map((sum) => sum.name + yuanAndFen(sum.fen))]),
])
const mayAnswer = computed(() => props.settlement.requested_fen > 0 && !props.pledge.own?.away)
const billRow = computed(() => {
  const { bill } = props.pledge
  if (!bill) return ''
  return isAsked(bill) ? `看怎么交${yuan(bill.to_come_fen)}` : sayWaiting(bill)
})

/** accept asks once more, because an accepted sum is owed. A refusal can be changed. */
function accept(): void {
  showDialog({
    title: `同意多出${yuan(props.settlement.requested_fen)}吗？`,
    content: `同意了就要交，您家前后一共出${yuan(props.settlement.part_fen)}。`,
    confirm: '确定同意',
    cancel: '再想想',
    answered: (isSure) => isSure && emit('answer', true),
  })
}
</script>
<template>
  <Screen title="电梯结算" :who="pledge.contributor.label ?? ' '" :aloud="aloud" :strip="strip" :step="next">
    <slot />
    <view class="ask">{{ head }}</view>
    <view v-if="next" class="lead">{{ next }}</view>
    <view v-if="advance" class="lead">{{ advance }}</view>
    <view v-if="settlement.reshared" class="lead">出钱的住户后来有变动，这是重新分过的数。</view>
    <view v-if="billRow || (mayAnswer && settlement.declined_on)" class="paper list">
      <ListRow v-if="billRow" :head="billRow" @open="emit('pay')" />
      <ListRow v-if="mayAnswer && settlement.declined_on" head="改主意了，愿意补" @open="accept" />
    </view>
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
      <view v-if="trouble" class="say now">{{ trouble }}</view>
      <template v-if="mayAnswer && !settlement.declined_on">
        <view v-if="!trouble" class="say">同意多出{{ yuan(settlement.requested_fen) }}吗？</view>
        <view class="pair answer-row">
          <button class="do calm" @click="accept">同意</button>
          <button class="do calm" @click="emit('answer', false)">不同意</button>
        </view>
      </template>
      <NextButton v-else :after="pledge.id" />
    </template>
  </Screen>
</template>
