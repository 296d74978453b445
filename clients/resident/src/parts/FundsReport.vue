<script setup lang="ts">
// The booked money of a renewal or a lift: the balance, the receipts by source and the expenses by use.
import { computed } from 'vue'
import { go, goBack } from '../platform/navigate'
import { yuanAndFen } from '../words/amounts'
import { dated } from '../words/dates'
import { listBalance, listExpenses, listHouseholdSums, listReceipts, type Funds } from '../words/funds'
import CallRow from './CallRow.vue'
import ListRow from './ListRow.vue'
import Screen from './Screen.vue'
import SumList from './SumList.vue'

const props = defineProps<{ title: string; who: string; funds: Funds; strip: string; telephone?: string }>()
defineOptions({ options: { virtualHost: true } })
const head = '钱从哪里来，花到哪里去'
const parts = computed(() => [
  { name: '现在的账', note: '', sums: listBalance(props.funds) },
  { name: '从哪里来', note: props.funds.in_fen ? '已经到账的数' : '还没有钱到账', sums: listReceipts(props.funds) },
  ...(props.funds.gifts_fen
    ? [{ name: '其中居民出的', note: '退回的已经减掉', sums: listHouseholdSums(props.funds) }]
    : []),
  { name: '花到哪里去', note: props.funds.out_fen ? '已经付出去的数' : '还没有花钱', sums: listExpenses(props.funds) },
])
const aloud = computed(() =>
  parts.value.flatMap((part) => [part.name, part.note, ...part.sums.map((sum) => sum.name + yuanAndFen(sum.fen))]),
)
</script>
<template>
  <Screen :title="title" :who="who" :aloud="[head, ...aloud]" :strip="strip">
    <view class="ask">{{ head }}</view>
    <view v-for="part in parts" :key="part.name" class="paper">
      <view class="sub">{{ part.name }}</view>
      <view v-if="part.note" class="small">{{ part.note }}</view>
      <SumList :sums="part.sums" />
    </view>
    <view class="paper list">
      <ListRow :head="`各方答应出${yuanAndFen(funds.pledged_fen)}`" line="到账了才算进上面的账" still />
      <ListRow
        v-if="funds.published"
        head="看公布的账目"
        :line="`${dated(funds.published.at)}公布`"
        @open="go('text/index', { notice: funds.published.notice_id })"
      />
      <CallRow v-if="telephone" name="看不明白，问社区" :number="telephone" />
    </view>
    <slot />
    <template #foot><button class="do" @click="goBack">知道了</button></template>
  </Screen>
</template>
