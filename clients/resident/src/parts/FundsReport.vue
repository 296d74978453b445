<script setup lang="ts">
// The booked money of a renewal or a lift: the balance, the receipts by source and the expenses by use.
// Beside them stands what the renewal's scheme plans for the whole works.
import { computed } from 'vue'
import { go, goBack } from '../platform/navigate'
import { yuanAndFen } from '../words/amounts'
import { dated } from '../words/dates'
import {
  explainBalance,
  explainExpenses,
  listBalance,
  listExpenses,
  listHouseholdSums,
  listPlanned,
  listReceipts,
  type Funds,
} from '../words/funds'
import CallRow from './CallRow.vue'
import ListRow from './ListRow.vue'
import Screen from './Screen.vue'
import SumList from './SumList.vue'

const props = defineProps<{
  title: string
  who: string
  ledger: string // whose money the ledger holds
  funds: Funds
  strip: string
  telephone?: string
}>()
defineOptions({ options: { virtualHost: true } })
const head = '钱从哪里来，花到哪里去'
const parts = computed(() => {
  const { funds } = props
  const balance = { name: props.ledger, note: explainBalance(funds), sums: listBalance(funds) }
  const isAllCash = funds.sources.every((s) => s.source === 'cash') // Its one line would repeat the sum above.
  const lists = [
    { name: '从哪里来', note: '已经到账的数', sums: isAllCash ? [] : listReceipts(funds) },
    { name: '其中居民出的', note: '已经到账的数', sums: funds.gifts_fen ? listHouseholdSums(funds) : [] },
  ].filter((part) => part.sums.length)
  const expenses = { name: '花到哪里去', note: explainExpenses(funds), sums: listExpenses(funds) }
  const note = ['计划的数，不是实际花的数', funds.planned_note].filter(Boolean).join('。')
  const planned = { name: '整个改造的钱', note, sums: listPlanned(funds) }
  const isPlanned = planned.sums.length || funds.planned_note
  return [balance, ...lists, ...(funds.in_fen ? [expenses] : []), ...(isPlanned ? [planned] : [])]
})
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
    <view v-if="funds.pledged_fen || funds.published || telephone" class="paper list">
      <ListRow
        v-if="funds.pledged_fen"
        :head="`各方答应出${yuanAndFen(funds.pledged_fen)}`"
        line="到账了才算进上面的账"
        still
      />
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
