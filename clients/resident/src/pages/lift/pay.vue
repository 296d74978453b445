<script setup lang="ts">
// The one paying page: for a lift's share, a collection's amount, a gift and a top-up.
import { computed, ref } from 'vue'
import { Refused } from '../../api/call'
import DeniedList from '../../entries/DeniedList.vue'
import { useDenied } from '../../entries/denied'
import { isInKind } from '../../offers/offers'
import MessageScreen from '../../parts/MessageScreen.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import { isAsked, listRelativesBills } from '../../paying/bill'
import BillScreen from '../../paying/BillScreen.vue'
import HousingFundScreen from '../../paying/HousingFundScreen.vue'
import PledgeRows from '../../paying/PledgeRows.vue'
import PledgeScreen from '../../paying/PledgeScreen.vue'
import SettledScreen from '../../paying/SettledScreen.vue'
import WaitingScreen from '../../paying/WaitingScreen.vue'
import { usePledgeWrites } from '../../paying/writes'
import { replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useHome } from '../../use/home'
import { usePledges, useShare } from '../../use/lift'
import { yuan } from '../../words/amounts'
import { restsOn, sayPledgeInDoubt } from '../../words/entries'
import { hasCertificate, isPassedOn, paid, pledgeFor, sayBeside, sayWhosePledge, settlementOf, type Pledge } from '../../words/pledge'
import { sayStale } from '../../words/stale'

const id = ref('') // of the lift's variant, or of the pledge
const home = ref<string>()
const hasJustSigned = ref(false)
const asked = ref<'' | 'bill' | 'settlement' | 'housing_fund'>('') // what she tapped for; else the pledge's state decides
const rereads = ref(false) // the account, after she has said 我交了
const { all, data, at, failed, show } = usePledges()
const overview = useHome()
const { mine, failed: shareFailed, show: showShare, readParams } = useShare()
const named = computed(() => all.value.find((p) => p.id === id.value))
const pledge = computed(() => named.value ?? pledgeFor(all.value, id.value, mine.value?.property_id))
const { denied: deniedWithoutShare, showDenied } = useDenied((entry) => !!pledge.value && restsOn(pledge.value, entry))
const denied = computed(() => mine.value?.denied ?? deniedWithoutShare.value)
const relativesBill = computed(() => listRelativesBills(overview.data.value).find((b) => b.pledge_id === id.value))
const bill = computed(() => (sayPledgeInDoubt(pledge.value, denied.value) ? undefined : (pledge.value?.bill ?? relativesBill.value)))
const tie = computed(() => overview.data.value?.homes.find((h) => h.property_id === bill.value?.property_id && h.status === 'verified'))
const settlement = computed(() => settlementOf(pledge.value))
const showsSettlement = computed(() => {
  if (!bill.value || asked.value === 'settlement') return true
  const isUnanswered = !!settlement.value?.requested_fen && !settlement.value.declined_on && !pledge.value?.own?.away
  return isUnanswered && asked.value !== 'bill'
})
const whose = computed(() => (pledge.value ? sayWhosePledge(pledge.value) : ''))
const strip = computed(() => (relativesBill.value ? sayStale(overview.failed.value, overview.at.value) : sayStale(failed.value, at.value)))
const isGone = computed(() => shareFailed.value instanceof Refused && shareFailed.value.code === 'not_found' && !overview.failed.value) // such as a relative's bill that was paid
const { write, trouble, sayPaid, answerTopUp, withdraw } = usePledgeWrites(pledge, showChanged)

function showChanged(changed?: Pledge): void {
  rereads.value = false
  if (changed?.id && data.value) data.value.items = all.value.map((p) => (p.id === changed.id ? changed : p))
}

function answer(accepts: boolean): void {
  asked.value = accepts ? '' : 'settlement'
  answerTopUp(accepts)
}

onPageLoad((q) => {
  id.value = q.id ?? ''
  home.value = q.home
  hasJustSigned.value = !!q.signed
  open()
})
async function open() {
  await Promise.all([show(), overview.show()])
  if (!data.value || relativesBill.value) return
  const own = named.value
  if (own && isInKind(own)) return replaceBy('renewal/pledge', { id: id.value })
  if (own?.collection_id && !own.bill && !own.own?.away && !isPassedOn(own))
    return replaceBy('renewal/collection', { id: own.collection_id, home: own.contributor.property_id })
  if (own?.own?.away || own?.purpose.type === 'estate') return showDenied()
  readParams({ id: own?.purpose.id ?? id.value, home: own?.contributor.property_id ?? home.value })
  await showShare()
}
</script>
<template>
  <NotHandedIn v-if="write.held" title="交钱" :who="pledge?.contributor.label ?? ' '" :words="write.held.words" :no-network="write.noNetwork" @again="write.again()" />
  <HousingFundScreen
    v-else-if="bill && asked === 'housing_fund'"
    :who="bill.label"
    :certified-pledge="pledge && hasCertificate(pledge) ? pledge.id : undefined"
    @close="asked = 'bill'"
  />
  <SettledScreen
    v-else-if="pledge && settlement && showsSettlement"
    :pledge="pledge"
    :settlement="settlement"
    :has-advanced="!!mine?.back_fen && !mine.ended"
    :strip="strip"
    :telephone="mine?.telephone"
    :trouble="trouble"
    @answer="answer"
    @pay="asked = 'bill'"
  >
    <DeniedList :denied="denied" />
  </SettledScreen>
  <WaitingScreen
    v-else-if="bill && !isAsked(bill) && (!rereads || bill.state === 'checking')"
    :bill="bill"
    :strip="strip"
    :telephone="tie?.telephone"
    :trouble="trouble"
    @unpaid="sayPaid(false)"
    @account="rereads = true"
  >
    <PledgeRows :pledge="pledge" :share="mine" @settlement="asked = 'settlement'" />
  </WaitingScreen>
  <BillScreen
    v-else-if="bill"
    :bill="bill"
    :who="hasJustSigned ? bill.label + '，签好了' : bill.label"
    :strip="strip"
    :community="tie"
    :offers-housing-fund="bill.purpose.type === 'lift' && (!!bill.read_only || tie?.relation === 'owner')"
    :trouble="trouble"
    @paid="sayPaid(true)"
    @housing-fund="asked = 'housing_fund'"
  >
    <view v-if="pledge && paid(pledge) && !settlement" class="lead">已经收到{{ yuan(pledge.received_fen) }}{{ sayBeside(pledge) }}，还差{{ yuan(bill.to_come_fen) }}。</view>
    <view v-if="whose" class="lead">{{ whose }}</view>
    <DeniedList :denied="denied" />
    <PledgeRows :pledge="pledge" :share="mine" @withdraw="withdraw" @settlement="asked = 'settlement'" />
  </BillScreen>
  <PledgeScreen v-else-if="data && (named || mine)" :pledge="pledge" :share="mine" :denied="denied" :strip="strip" :trouble="trouble">
    <PledgeRows :pledge="pledge" :share="mine" @withdraw="withdraw" />
  </PledgeScreen>
  <MessageScreen v-else-if="isGone" title="交钱" who=" " head="现在没有要交的这笔钱" />
  <Opening v-else title="交钱" :failed="failed ?? overview.failed.value ?? shareFailed" @again="open" />
</template>
