<script setup lang="ts">
// One's lift: the office's stage, the home's one act in it, and four rows.
import { computed, watch } from 'vue'
import DeniedList from '../../entries/DeniedList.vue'
import { findPlace, listParams, type Step } from '../../next/steps'
import CallRow from '../../parts/CallRow.vue'
import LiftStage from '../../parts/LiftStage.vue'
import ListRow from '../../parts/ListRow.vue'
import Opening from '../../parts/Opening.vue'
import OwnSum from '../../parts/OwnSum.vue'
import Screen from '../../parts/Screen.vue'
import { askToPay, listRelativesBills } from '../../paying/bill'
import { go, replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useHome } from '../../use/home'
import { usePledges, useShare } from '../../use/lift'
import { useOrganiser } from '../../use/organiser'
import { sumToPay } from '../../words/advance'
import { yuan } from '../../words/amounts'
import { whyNoCompensationQuestion } from '../../words/compensation'
import { sayPledgeInDoubt } from '../../words/entries'
import { maySign, sayAdvance, sayAnswer, sayIdle, sayReason, sayStanding, whyNothingToPay } from '../../words/liftsteps'
import { headOfPledge, pledgeFor } from '../../words/pledge'
import { sayStale } from '../../words/stale'
import OrganiserRow from './OrganiserRow.vue'

const { id, params, mine, at, failed: shareFailed, show: showShare, readParams } = useShare()
const { data: home, failed: homeFailed, show: showHome } = useHome()
const pledges = usePledges()
const failed = computed(() => shareFailed.value ?? homeFailed.value)
const pledge = computed(() => pledgeFor(pledges.all.value, id.value, mine.value?.property_id))
const bill = computed(() => pledge.value?.bill ?? listRelativesBills(home.value).find((b) => b.purpose.id === id.value))
const ownedHome = computed(() =>
  home.value?.homes.find(
    (h) => h.property_id === mine.value?.property_id && h.relation === 'owner' && h.status === 'verified',
  ),
)
const { lead, show: showOrganiser } = useOrganiser(() => ownedHome.value ?? { unit_id: '' })
watch(
  () => ownedHome.value?.id,
  (isOwner) => isOwner && showOrganiser(),
  { immediate: true },
)
// Nobody is invited to lead a lift that is over.
const namesOrganiser = computed(
  () => !lead.value!.may_volunteer || !(mine.value!.ended || mine.value!.way.stage === 'done'),
)
const step = computed(() => {
  const { way, variants, property_id: own } = mine.value!
  const targets = [id.value, way.motion_id, way.notice_id, pledge.value?.id, bill.value?.pledge_id]
  const isOfLift = (s: Step) =>
    targets.includes(s.target_id) || (s.code === 'answer_share' && variants.some((v) => v.plan_id === s.target_id))
  return home.value?.next?.find((s) => isOfLift(s) && (!s.property_id || s.property_id === own))
})
const idleOrganiser = computed(() =>
  ownedHome.value?.leads_lift ? `您在牵头：${lead.value?.next?.title ?? '看下一步'}` : undefined,
)
const act = computed(() => {
  if (step.value?.code === 'pay' && bill.value?.state === 'due')
    return { head: askToPay(bill.value), fen: bill.value.to_come_fen }
  return {
    head: step.value?.title ?? sayIdle(mine.value!, idleOrganiser.value),
    fen: step.value?.code === 'sign' && step.value.amount_fen,
  }
})
// An advance stands apart from what the home is asked, so that nobody takes it for her own payment.
const advance = computed(() => {
  const words = sayAdvance(mine.value!.way)
  return words && words + '。有疑问，请问社区。'
})
const advice = computed(() => {
  const own = mine.value!
  if (own.withdrawal_reason) return sayReason(own.withdrawal_reason)
  if (sayStanding(own) || own.ended) return sayStanding(own)
  return step.value?.code === 'sign' ? '先看协议再签，也可以不签。' : whyNothingToPay(own)
})
// Where the home stands while nothing is asked of it, and where that can be read or changed.
const link = computed(() => {
  const own = mine.value!
  if (own.other_in_force) return { words: '看定下的方案', page: 'lift/steps', params: { id: own.other_in_force } }
  if (own.refused && maySign(own)) return { words: '改主意了，想签', page: 'lift/sign', params: { again: '1' } }
  if (own.compensation?.answer === 'refused' && !whyNoCompensationQuestion(own))
    return { words: '您家说了不接受补偿，想改', page: 'lift/consent', params: { about: 'compensation' } }
  if (own.may_answer) return { words: sayAnswer(own) || '说说您家愿不愿意', page: 'lift/wish' }
  if (!pledge.value) return undefined
  const words = sayPledgeInDoubt(pledge.value, own.denied) || headOfPledge(pledge.value, !!own.agreement?.accept)
  return { words, page: 'lift/pay' }
})
// The home screen leads here instead of to the question while a withdrawal is news.
const withoutPlan = computed(() => {
  const own = home.value?.homes.find((h) => h.property_id === mine.value!.property_id)
  return own?.withdrawn_lift && !own.lift_plans.length && own.relation === 'owner' ? own : undefined
})
const aloud = computed(() => {
  const { way, ended } = mine.value!
  const stage = ended ? [] : [`现在：${way.name}`, way.detail ?? '']
  return [...stage, act.value.head, act.value.fen ? yuan(act.value.fen) : '', advice.value, advance.value]
})
const open = () => Promise.all([showShare(), showHome(), pledges.show()])

onPageLoad((page) => {
  readParams(page)
  open()
})
</script>
<template>
  <Screen
    v-if="mine?.way && home && pledges.data.value"
    title="加装电梯"
    :who="mine.label"
    :aloud="aloud"
    :strip="sayStale(failed, at)"
  >
    <LiftStage v-if="!mine.ended" :way="mine.way" />
    <DeniedList :denied="mine.denied" />
    <view v-if="act.head || advice || link" class="paper lift-task">
      <view v-if="act.head" class="sub">{{ act.head }}</view>
      <OwnSum v-if="act.fen" :name="mine.back_fen && act.fen === sumToPay(mine) ? '先交' : ''" :fen="act.fen" />
      <view v-if="advice" class="small">{{ advice }}</view>
      <button v-if="step" class="do" @click="go(findPlace(step).page, listParams(step))">{{ step.button }}</button>
      <button v-else-if="link" class="more" @click="go(link.page, { ...params, ...link.params })">
        {{ link.words }} ›
      </button>
    </view>
    <view v-if="advance" class="paper warning lift-advance">{{ advance }}</view>
    <view class="paper list lift-rows">
      <OrganiserRow v-if="lead && namesOrganiser" :lead="lead" />
      <ListRow
        icon="fileText"
        :head="mine.shares_hidden ? '方案和投票' : '方案、投票和协议'"
        @open="go('lift/share', params)"
      />
      <ListRow icon="landmark" head="电梯的钱花在哪里" @open="go('lift/funds', params)" />
      <ListRow
        v-if="mine.relation === 'owner' && !mine.ended"
        icon="messageSquareWarning"
        head="有意见"
        @open="go('lift/object', { id, home: mine.property_id })"
      />
      <ListRow
        v-if="withoutPlan"
        icon="arrowUpDown"
        head="还想装电梯"
        @open="go('lift/wish', { id: withoutPlan.unit_id, home: withoutPlan.property_id })"
      />
      <CallRow v-if="mine.telephone" name="问社区" :number="mine.telephone" brief />
    </view>
    <button
      v-for="other in mine.other_homes"
      :key="other.id"
      class="more"
      @click="replaceBy('lift/steps', { id, home: other.id })"
    >
      换成{{ other.label }} ›
    </button>
  </Screen>
  <Opening v-else title="加装电梯" :failed="failed ?? pledges.failed.value" @again="open" />
</template>
