<script setup lang="ts">
// A lift's plan, what one's home pays and why, and the ways to its vote and its agreement.
import { computed, ref } from 'vue'
import { listSiteFacts } from '../../ballot/lifts'
import LiftSite from '../../ballot/LiftSite.vue'
import DeniedList from '../../entries/DeniedList.vue'
import AdvanceSums from '../../parts/AdvanceSums.vue'
import ListRow from '../../parts/ListRow.vue'
import Opening from '../../parts/Opening.vue'
import OutsideRows from '../../parts/OutsideRows.vue'
import Screen from '../../parts/Screen.vue'
import { go, replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useLift, usePledges } from '../../use/lift'
import { sayAdvanceSums, sumToPay, type OwnPart } from '../../words/advance'
import { yuan } from '../../words/amounts'
import { sayCompensationState } from '../../words/compensation'
import { sayPledgeInDoubt } from '../../words/entries'
import { homesIn, linesOf } from '../../words/lift'
import { isVoteOver, maySign, paysFirst, priceOf, sayAnswer, sayOwnPaper, sayStanding, whyNothingToPay } from '../../words/liftsteps'
import { phrases } from '../../words/plain'
import { headOfPledge, pledgeFor } from '../../words/pledge'

const { id, params, plan, mine, failed, show } = useLift()
const exact = ref(false)
const pledges = usePledges()
const pledge = computed(() => pledgeFor(pledges.all.value, id.value, mine.value?.property_id))
onPageLoad(pledges.show)
const lines = computed(() => (plan.value && mine.value ? linesOf(plan.value, mine.value.property_id) : []))
const others = computed(() => mine.value?.variants.filter((v) => v.plan_id !== id.value && v.status === 'open') ?? [])
const advances = computed(() => paysFirst(mine.value!) && !whyNothingToPay(mine.value!))
const head = computed(() => {
  const own = advances.value ? '按方案您家要先垫补贴' : `您家出${yuan(priceOf(mine.value!))}`
  return whyNothingToPay(mine.value!) || `${plan.value!.unit}装电梯，${own}`
})
const sayVariant = (own: Required<OwnPart>): string =>
  own.back_fen ? `您家先交${yuan(sumToPay(own))}，最后实出${yuan(own.share_fen)}` : `您家${yuan(own.share_fen)}`
const next = computed(() => {
  const own = mine.value!
  if (maySign(own) && !own.refused && !own.paper_waiting) return { say: '', button: '去看协议、签字', page: 'lift/sign' }
  if (own.may_answer) return { say: sayAnswer(own), button: own.answer ? '看您家的回话' : '去说愿不愿意', page: 'lift/wish' }
  return { say: '', button: '看办到哪一步了', page: 'lift/steps' }
})
const hasAgreement = computed(() => !mine.value!.agreement?.outside && !mine.value!.shares_hidden)
const openAgreement = () => (mine.value!.agreement?.accept ? go('lift/sign', params.value) : go('text/paper', { plan: id.value }))
</script>
<template>
  <Screen v-if="plan && mine" title="加装电梯" :who="mine.label" :aloud="[head, ...(advances ? sayAdvanceSums(mine) : []), sayStanding(mine), ...listSiteFacts(plan.works), ...lines.map((l) => l.name + yuan(l.fen)), next.say]">
    <view class="ask phrased">{{ phrases(head) }}</view>
    <AdvanceSums v-if="advances" :own="mine" />
    <view v-if="sayStanding(mine)" class="lead">{{ sayStanding(mine) }}</view>
    <view v-if="sayOwnPaper(mine)" class="lead plain">{{ sayOwnPaper(mine) }}</view>
    <DeniedList :denied="mine.denied" />
    <button v-if="mine.agreement?.channel === 'paper' && mine.relation === 'owner'" class="more" @click="go('doubts/entered')">纸上的字不是我签的 ›</button>
    <view v-if="pledge || mine.way.motion_id || mine.way.notice_id || hasAgreement" class="paper list">
      <ListRow v-if="pledge" :head="sayPledgeInDoubt(pledge, mine.denied) || headOfPledge(pledge, !!mine.agreement?.accept)" line="您家的账" @open="go('lift/pay', params)" />
      <ListRow v-if="mine.way.motion_id" :head="isVoteOver(mine) ? '看投票结果' : '看投票'" @open="go(isVoteOver(mine) ? 'motion/result' : 'motion/detail', { id: mine.way.motion_id })" />
      <ListRow v-if="hasAgreement" head="看协议" @open="openAgreement" />
      <ListRow v-if="mine.way.notice_id" head="看公示" @open="go('notice/detail', { id: mine.way.notice_id })" />
    </view>
    <OutsideRows v-if="mine.outside_records" :records="mine.outside_records" />
    <LiftSite :plan-id="id" :site="plan.works" :drawings="plan.drawing_ids" />
    <view class="paper">
      <view class="sub">怎么算的</view>
      <view class="facts sums">
        <view class="name">电梯和施工</view><view class="value">{{ yuan(plan.cost_fen) }}</view>
        <template v-if="plan.compensation_fen"><view class="name">加上补偿</view><view class="value">{{ yuan(plan.compensation_fen) }}</view></template>
        <template v-if="plan.other_fen"><view class="name">减去别处来的钱</view><view class="value">{{ yuan(plan.other_fen) }}</view></template>
        <template v-if="plan.subsidy_fen"><view class="name">减去政府补贴</view><view class="value">{{ yuan(plan.subsidy_fen) }}</view></template>
        <view class="name">{{ homesIn(plan) || '各' }}户{{ plan.advanced_by === 'homes' && plan.subsidy_fen ? '最后实出' : '一起出' }}</view><view class="value">{{ yuan(plan.to_share_fen) }}</view>
      </view>
      <view class="floors">
        <template v-for="l in lines" :key="l.name">
          <view :class="l.mine ? 'mine' : ''">{{ l.name }}</view>
          <view :class="['share', l.mine ? 'mine' : '']" :style="{ width: l.width + '%' }" />
          <view :class="['sum', l.mine ? 'mine' : '']">{{ yuan(l.fen) }}</view>
        </template>
      </view>
      <view v-if="exact" class="quote text">{{ mine.reason }}{{ mine.share_fen ? `\n您家${mine.back_fen ? '最后实出' : '出'}${yuan(mine.share_fen)}` : '' }}</view>
      <button v-if="!mine.shares_hidden" class="more" :aria-expanded="exact" @click="exact = !exact">{{ exact ? '收起算式' : '看算式 ›' }}</button>
    </view>
    <view class="paper list">
      <ListRow v-if="mine.occupied && !mine.ended" head="电梯要占用您家的地方" :line="mine.consent ? '看您的回话' : '要房主同意'" @open="go('lift/consent', { ...params, about: 'consent' })" />
      <ListRow
        v-if="mine.compensation_fen"
        :head="`给您家补偿${yuan(mine.compensation_fen)}`"
        :line="mine.compensation && !mine.ended ? sayCompensationState(mine.compensation) : ''"
        :still="!mine.compensation || mine.ended"
        @open="go('lift/consent', { ...params, about: 'compensation' })"
      />
      <ListRow v-for="h in mine.other_homes" :key="h.id" :head="`换成${h.label}`" @open="replaceBy('lift/share', { id, home: h.id })" />
      <button v-for="v in others" :key="v.plan_id" class="row" @click="replaceBy('lift/share', { ...params, id: v.plan_id })">
        <view>
          <view class="strong">{{ v.plan_id === mine.other_in_force ? '定下的方案' : '换一个算法' }}：{{ v.title.replace('：', '，') }}</view>
          <view v-if="!mine.shares_hidden" class="small">{{ sayVariant(v) }}</view>
        </view>
      </button>
      <view v-if="!mine.shares_hidden" class="row still">
        <view>
          <view class="strong">以后每年{{ plan.running ? yuan(mine.yearly_fen) : '出多少，还没有估算' }}</view>
          <view class="small">电费和维护</view>
        </view>
      </view>
    </view>
    <template #foot>
      <view v-if="next.say" class="say">{{ next.say }}</view>
      <button class="do" @click="go(next.page, params)">{{ next.button }}</button>
    </template>
  </Screen>
  <Opening v-else title="加装电梯" :failed="failed" @again="show" />
</template>
