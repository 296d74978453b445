<script setup lang="ts">
// What one's home has promised: to whom, into which account and by when one pays, and that it came.
import { computed, ref } from 'vue'
import DeniedList from '../../entries/DeniedList.vue'
import { useDenied } from '../../entries/denied'
import NextButton from '../../next/NextButton.vue'
import { isInKind } from '../../offers/offers'
import ListRow from '../../parts/ListRow.vue'
import Opening from '../../parts/Opening.vue'
import PaymentFacts from '../../parts/PaymentFacts.vue'
import Screen from '../../parts/Screen.vue'
import SettledScreen from '../../parts/SettledScreen.vue'
import { go, replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { usePledges, useShare } from '../../use/lift'
import { yuan } from '../../words/amounts'
import { restsOn, sayPledgeInDoubt } from '../../words/entries'
import { isVoteOver, whyNothingToPay, sayOwnPaper } from '../../words/liftsteps'
import { factsOfPayment, hasCertificate, headOfPledge, isEnded, isPassedOn, paid, pledgeFor, sayClaim, sayWhosePledge, sayWhyNotAsked, settlementOf } from '../../words/pledge'
import { sayStale } from '../../words/stale'

const id = ref('') // of the lift's variant, or of the pledge
const home = ref<string>()
const { all, data, at, failed, show } = usePledges()
const { id: plan, params, mine, failed: shareFailed, show: showShare, readParams } = useShare()
const named = computed(() => all.value.find((p) => p.id === id.value))
const pledge = computed(() => named.value ?? pledgeFor(all.value, id.value, mine.value?.property_id))
const { denied: deniedWithoutShare, showDenied } = useDenied((entry) => !!pledge.value && restsOn(pledge.value, entry))
const denied = computed(() => mine.value?.denied ?? deniedWithoutShare.value)
const stands = computed(() => !!pledge.value && !isEnded(pledge.value) && !isPassedOn(pledge.value))
const whose = computed(() => (pledge.value ? sayWhosePledge(pledge.value) : ''))
const why = computed(() => (pledge.value ? sayWhyNotAsked(pledge.value) : ''))
const settlement = computed(() => settlementOf(pledge.value))
const certified = computed(() => !!pledge.value && hasCertificate(pledge.value))
const signed = computed(() => !!mine.value?.agreement?.accept)
const free = computed(() => (mine.value ? whyNothingToPay(mine.value) : ''))
const isVoted = computed(() => !!mine.value && isVoteOver(mine.value))
const head = computed(() => (pledge.value ? sayPledgeInDoubt(pledge.value, denied.value) || headOfPledge(pledge.value, signed.value) : free.value || (isVoted.value ? '您家现在不用交钱' : '您家还没有说愿不愿意')))
const facts = computed(() => (pledge.value ? factsOfPayment(pledge.value) : []))
const advice = computed(() => {
  if (pledge.value?.refund_claim_fen) return sayClaim(pledge.value)
  if (why.value && !pledge.value?.owed_fen) return ''
  if (!stands.value) return pledge.value?.refund_due_fen ? '请找社区办退钱。' : ''
  if (signed.value || pledge.value?.pay_to || pledge.value?.own?.away) return '只转到社区公布的账户，不要转给个人。'
  return plan.value ? '没有签字以前，这只是个打算。方案改了，或者投票没有通过，就作废。' : '这只是个打算，交钱以前可以收回。'
})
const who = computed(() => pledge.value?.contributor.label ?? mine.value?.label ?? ' ')
const isOwner = computed(() => mine.value?.relation === 'owner')
// A signature binds the pledge; towards the estate's works, money that came in does.
const mayWithdraw = computed(() => stands.value && (plan.value ? !signed.value || !!pledge.value?.gift : !paid(pledge.value!) && (pledge.value!.gift || !pledge.value!.own?.away)))

onPageLoad((q) => {
  id.value = q.id ?? ''
  home.value = q.home
  open()
})
async function open() {
  await show()
  const { collection_id, contributor, own } = named.value ?? {}
  if (collection_id && !own?.away && !own?.payments_only) return replaceBy('renewal/collection', { id: collection_id, home: contributor!.property_id! })
  if (named.value && isInKind(named.value)) return replaceBy('renewal/pledge', { id: id.value })
  if (!data.value) return
  if (named.value?.own?.away || named.value?.purpose.type === 'estate') return showDenied()
  readParams({ id: named.value?.purpose.id ?? id.value, home: named.value?.contributor.property_id ?? home.value })
  await showShare()
}
</script>
<template>
  <SettledScreen v-if="pledge && settlement" :pledge="pledge" :settlement="settlement" :strip="sayStale(failed, at)" :telephone="mine?.telephone">
    <DeniedList :denied="denied" />
  </SettledScreen>
  <Screen
    v-else-if="data && (named || mine)"
    title="交钱"
    :who="who"
    :aloud="[head, why, ...facts.flatMap((f) => [f.name, f.value]), whose, advice]"
    :strip="sayStale(failed, at)"
  >
    <DeniedList :denied="denied" />
    <view class="ask">{{ head }}</view>
    <view v-if="why" class="lead">{{ why }}</view>
    <PaymentFacts :facts="facts" />
    <view v-if="whose" class="lead">{{ whose }}</view>
    <view v-if="advice" class="lead">{{ advice }}</view>
    <view v-if="mine || stands || certified" class="paper list">
      <template v-if="mine && !signed && !free">
        <ListRow v-if="!stands && !isVoted" :head="`看看您家出多少：${yuan(mine.share_fen)}`" line="再说愿不愿意" @open="go('lift/share', params)" />
        <ListRow v-else-if="isOwner" head="费用怎么分，签个字" line="大家都签了才生效" @open="go('lift/sign', params)" />
      </template>
      <ListRow
        v-if="pledge && certified"
        head="看出资证明"
        line="答应了多少，到账了多少"
        @open="go('text/paper', { pledge: pledge.id })"
      />
      <ListRow v-if="mine && sayOwnPaper(mine)" head="您家签的是纸质协议" :line="sayOwnPaper(mine)" still />
      <ListRow v-else-if="signed" head="看协议全文" @open="go('text/paper', { plan })" />
      <ListRow v-if="mine" head="电梯办到哪一步了" @open="go('lift/steps', params)" />
      <ListRow v-if="signed && isOwner && !mine?.agreement_formed" head="收回签字" line="大家签齐以前可以收回" @open="go('lift/unsign', params)" />
      <ListRow v-if="isOwner && mine?.agreement?.channel === 'paper'" head="纸上的字不是我签的" @open="go('doubts/entered')" />
      <ListRow v-if="pledge && mayWithdraw" head="不想出了，收回" @open="go('lift/withdraw', { id: pledge.id })" />
    </view>
    <template #foot><NextButton :after="pledge?.id" /></template>
  </Screen>
  <Opening v-else title="交钱" :failed="failed ?? shareFailed" @again="open" />
</template>
