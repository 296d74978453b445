<script setup lang="ts">
// How much, by when and where one pays. A relative reads the same, and changes nothing.
import { computed } from 'vue'
import AdvanceSums from '../parts/AdvanceSums.vue'
import CallRow from '../parts/CallRow.vue'
import LineIcon from '../parts/LineIcon.vue'
import Screen from '../parts/Screen.vue'
import { copyText } from '../platform/clipboard'
import { showDialog } from '../platform/dialog'
import { sayAdvanceSums } from '../words/advance'
import { yuan } from '../words/amounts'
import { dated } from '../words/dates'
import { listTransferFacts, namePayer, NOT_FOUND, sayDue, sayWarning, writeBill } from './bill'
import type { Bill, Community } from './bill'
import BillSum from './BillSum.vue'
import TransferFacts from './TransferFacts.vue'

const props = defineProps<{
  bill: Bill
  who: string
  strip: string
  community?: Community
  offersHousingFund: boolean
  trouble: string // why her last tap has not counted yet
}>()
const emit = defineEmits<{ paid: []; housingFund: [] }>()
defineOptions({ options: { virtualHost: true } })

const facts = computed(() => listTransferFacts(props.bill))
const isLost = computed(() => props.bill.state === 'not_found')
const lostAdvice = computed(
  () =>
    `${namePayer(props.bill)}${dated(props.bill.said_paid_on ?? '')}说交了。` +
    '交过的，带上回单或收据问社区，不要再交一次。',
)
const topic = computed(() => {
  if (props.bill.read_only) return '您是家里人，这是房主要交的钱'
  return props.bill.wants_housing_fund ? '您家选了用公积金，先问中心' : ''
})
const counter = computed(() =>
  [
    { icon: 'mapPin' as const, name: '去哪里', value: props.community?.office_address },
    { icon: 'clock' as const, name: '什么时候', value: props.community?.office_hours },
  ].filter((row) => row.value),
)
const telephone = computed(() => props.community?.telephone)
const housingFundLink = computed(() => {
  if (props.bill.wants_housing_fund) return '用公积金怎么办'
  return props.bill.read_only ? '房主想用公积金' : '想用公积金'
})
const hint = computed(() => {
  const done = props.bill.pay_to ? '转好了' : '交好了'
  if (props.bill.state === 'said_paid') return `${namePayer(props.bill)}说交了，不用再交一次`
  return props.bill.read_only ? `${done}，请告诉社区一声` : `这里不扣钱。${done}，再按“我交了”`
})
const aloud = computed(() => [
  ...(isLost.value ? [NOT_FOUND, lostAdvice.value] : []),
  topic.value,
  sayDue(props.bill),
  ...(props.bill.back_fen ? sayAdvanceSums(props.bill, props.bill.to_come_fen) : [yuan(props.bill.to_come_fen)]),
  ...facts.value.flatMap((fact) => [fact.name, fact.value]),
  ...(props.bill.pay_to ? [] : ['请到社区交', ...counter.value.flatMap((row) => [row.name, row.value ?? ''])]),
  sayWarning(props.bill),
])

function copyBill(content: string): void {
  copyText(writeBill(props.bill, props.community), () => showDialog({ title: '复制好了', content, confirm: '知道了' }))
}
const copyAll = (): void => copyBill('可以粘贴到聊天或备忘录里。转账时，点哪一行，就只复制那一行。')
const copyForChild = (): void => copyBill('打开和孩子的微信聊天，长按打字的地方，选“粘贴”，再发送。')
</script>
<template>
  <Screen title="交钱" :who="who" :aloud="aloud" :strip="strip" :step="bill.state">
    <template v-if="isLost">
      <view class="ask">{{ NOT_FOUND }}</view>
      <view class="lead">{{ lostAdvice }}</view>
      <view v-if="telephone" class="paper list"><CallRow name="社区电话" :number="telephone" /></view>
      <view class="part">还没交的话</view>
    </template>
    <view v-if="topic" class="topic bill-topic"><LineIcon v-if="bill.read_only" name="users" />{{ topic }}</view>
    <view class="sub">{{ sayDue(bill) }}</view>
    <AdvanceSums v-if="bill.back_fen" :own="bill" :to-come="bill.to_come_fen">
      <BillSum :fen="bill.to_come_fen" />
    </AdvanceSums>
    <BillSum v-else :fen="bill.to_come_fen" />
    <TransferFacts v-if="bill.pay_to" :facts="facts">
      <button v-if="!bill.read_only" class="more bill-copy" @click="copyAll"><LineIcon name="copy" />复制全部</button>
    </TransferFacts>
    <template v-else>
      <view class="sub">请到社区交</view>
      <view v-if="counter.length || (telephone && !isLost)" class="paper bill">
        <view v-for="row in counter" :key="row.name" class="row still">
          <LineIcon :name="row.icon" />
          <view>
            <view class="small">{{ row.name }}</view>
            <view class="strong text">{{ row.value }}</view>
          </view>
        </view>
        <CallRow v-if="telephone && !isLost" name="社区电话" :number="telephone" />
      </view>
    </template>
    <view class="bill-warning"><LineIcon name="shieldAlert" />{{ sayWarning(bill) }}</view>
    <view v-if="bill.arriving_fen" class="lead">社区登记了{{ yuan(bill.arriving_fen) }}，正在核对。上面是还差的。</view>
    <button v-if="offersHousingFund" class="more" @click="emit('housingFund')">{{ housingFundLink }} ›</button>
    <slot />
    <template #foot>
      <view :class="['say', trouble ? 'now' : 'tap-hint']">{{ trouble || hint }}</view>
      <button v-if="bill.read_only" class="do" @click="copyAll">复制全部</button>
      <view v-else class="pair">
        <button class="do calm" @click="copyForChild">发给孩子</button>
        <button class="do" @click="emit('paid')">我交了</button>
      </view>
    </template>
  </Screen>
</template>
