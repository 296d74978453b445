<script setup lang="ts">
// Whether one's home is willing to pay its share, and on what condition.
import { computed, ref, watch } from 'vue'
import DeniedList from '../../entries/DeniedList.vue'
import ChoiceButton from '../../parts/Choice.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { replaceBy } from '../../platform/navigate'
import { sumInputType } from '../../platform/sumInput'
import { useLift } from '../../use/lift'
import { useWrite } from '../../use/write'
import { readPositiveSum, yuan } from '../../words/amounts'
import { homesIn } from '../../words/lift'
import { isVoteOver, whyNothingToPay } from '../../words/liftsteps'

type Will = 'yes' | 'if' | 'no'
const wills: { will: Will; label: string }[] = [
  { will: 'yes', label: '愿意' },
  { will: 'if', label: '有条件地愿意' },
  { will: 'no', label: '不愿意' },
]
const { id, params, plan, mine, failed, show } = useLift()
const will = ref<Will>()
const homes = ref(0)
const most = ref('')
const fund = ref(false) // paid from the housing fund
const all = computed(() => (plan.value ? homesIn(plan.value) : 0))
const label = computed(() => wills.find((w) => w.will === will.value)?.label)
const fundPays = computed(() => !!mine.value && mine.value.housing_fund_at_most_fen >= mine.value.share_fen)
const sum = computed(() => readPositiveSum(most.value))
const limit = computed(() => sum.value.value)
const mistake = computed(() => {
  if (!setsConditions.value || !most.value.trim() || !mine.value) return ''
  if (!limit.value) return sum.value.problem ?? ''
  return limit.value < mine.value.share_fen ? `这个方案要您家出${yuan(mine.value.share_fen)}，比您填的多` : ''
})
const declined = ref(false)
const setsConditions = ref(false) // the second step of 有条件地愿意
const button = computed(() => {
  if (running.value) return '正在交'
  if (will.value === 'if' && !setsConditions.value) return '下一步：说条件'
  return label.value ? `提交：${label.value}` : '先选一个'
})
const { running, refused, noNetwork, held, submit, again } = useWrite<object>(
  () => `pledge.${id.value}.${mine.value?.property_id}`,
  (answer) => ('unit_id' in answer ? (declined.value = true) : replaceBy('lift/pay', params.value)),
)
watch(all, (n) => (homes.value = n))
const step = (by: number) => (homes.value = Math.min(Math.max(homes.value + by, 2), all.value))

function handIn() {
  if (!will.value || !plan.value || !mine.value || running.value || mistake.value) return
  if (will.value === 'if' && !setsConditions.value) return void (setsConditions.value = true)
  const home = mine.value.property_id
  const words = `您选的“${label.value}”`
  if (will.value === 'no')
    return submit(words, 'lift/pledge', 'put', '/api/v1/units/{unit_id}/lift-intents/{property_id}', {
      path: { unit_id: plan.value.unit_id, property_id: home },
      body: { stance: 'neutral', will_pay: 'no' },
    })
  const condition = { min_homes: homes.value, max_fen: limit.value }
  return submit(words, 'lift/pledge', 'put', '/api/v1/lift-plans/{id}/pledges/{property_id}', {
    path: { id: id.value, property_id: home },
    body: {
      plan_version: mine.value.version,
      sources: [{ source: fund.value ? 'hpf' : 'cash', amount_fen: mine.value.share_fen }],
      ...(will.value === 'if' ? { only_if: condition } : {}),
    },
  })
}
</script>
<template>
  <NotHandedIn v-if="held" title="加装电梯" :who="mine?.label ?? ' '" :words="held.words" :no-network="noNetwork" @again="again" />
  <MessageScreen v-else-if="declined" title="加装电梯" :who="mine?.label ?? ' '" head="记下了，您家不愿意出" line="改了主意，随时可以再来说。" />
  <MessageScreen v-else-if="mine && whyNothingToPay(mine)" title="加装电梯" :who="mine.label" :head="whyNothingToPay(mine)" />
  <MessageScreen v-else-if="mine && isVoteOver(mine)" title="加装电梯" :who="mine.label" head="投票已经结束了" line="出不出钱，以签的协议为准。" />
  <Screen
    v-else-if="plan && mine"
    title="加装电梯"
    :who="mine.label"
    :aloud="setsConditions ? ['至少几户一起出，您才出？', '您家最多出多少元？'] : [`您家愿意出${yuan(mine.share_fen)}吗？`, ...wills.map((w) => w.label)]"
    :after="!will"
    :step="String(setsConditions)"
    :inner="setsConditions"
    @back="setsConditions = false"
  >
    <DeniedList :denied="mine.denied" />
    <view v-if="!setsConditions">
      <view class="ask">您家愿意出&#8203;{{ yuan(mine.share_fen) }}吗？</view>
      <ChoiceButton v-for="w in wills" :key="w.will" :label="w.label" :on="will === w.will" @choose="will = w.will" />
    </view>
    <view v-else class="conditions">
      <view class="ask">至少几户一起出，您才出？</view>
      <view class="stepper">
        <button class="do" aria-label="少一户" @click="step(-1)">−</button>
        <view class="figure" role="status">{{ homes }}<view class="small">户，共{{ all }}户</view></view>
        <button class="do" aria-label="多一户" @click="step(1)">＋</button>
      </view>
      <view>您家最多出多少元？</view>
      <input
        v-model="most"
        class="input"
        aria-label="您家最多出多少元"
        :type="sumInputType()"
        inputmode="decimal"
        placeholder-class="hint"
        placeholder="选填"
      />
    </view>
    <ChoiceButton v-if="fundPays && (will === 'yes' || setsConditions)" label="想用公积金" note="先问公积金中心能不能取" many :on="fund" @choose="fund = !fund" />
    <template #foot>
      <view :class="['say', mistake || refused ? 'now' : '']">{{ mistake || refused || (will === 'if' ? '不用交钱。条件没满足，自动作废' : '现在不用交钱') }}</view>
      <button :class="['do', will && !running && !mistake ? '' : 'off']" @click="handIn">{{ button }}</button>
    </template>
  </Screen>
  <Opening v-else title="加装电梯" :failed="failed" @again="show" />
</template>
<style>
.conditions .stepper { margin: 12px 0; }
.phone .conditions .input { margin-top: 8px; }
</style>
