<script setup lang="ts">
// One's own request for a home: waiting, refused or passed.
import { onHide, onShow } from '@dcloudio/uni-app'
import { computed, onUnmounted, ref } from 'vue'
import { call } from '../../api/call'
import CallRow from '../../parts/CallRow.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { go, goBack, replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import {
  dropFinishedTarget,
  findLatest,
  formatCameFor,
  isOnlyToAnswer,
  parseCameFor,
  resume,
  type Binding,
} from '../../use/request'
import { readAfter, type AfterBinding } from '../../use/scanned'
import { sayStale } from '../../words/stale'
import ContactForm from './ContactForm.vue'
import SellerScreen from './SellerScreen.vue'
import VerifyOffer from './VerifyOffer.vue'
import WaitingScreen from './WaitingScreen.vue'

const title = '找到您家'
const POLL_EVERY = 15_000 // milliseconds; she may be standing at the clerk's desk
const id = ref('')
const asksContact = ref(false)
const scanned = ref<AfterBinding>() // what she has come for this time
const { data, at, failed, show, refresh } = useQuery(
  () => 'request.' + id.value,
  async () => {
    const { items } = await call('get', '/api/v1/me/bindings', {})
    const found = items.find((b) => b.id === id.value)
    return { binding: await dropFinishedTarget(found?.status === 'rejected' ? findLatest(items, found) : found) }
  },
)
const binding = computed(() => data.value?.binding)
const cameFor = computed(() => (scanned.value ? formatCameFor(scanned.value) : binding.value?.came_for))
const lacksName = computed(
  () => binding.value?.status === 'pending' && binding.value.needs_name && !binding.value.in_review,
)

onPageLoad(async (params) => {
  id.value = params.id ?? ''
  asksContact.value = !!params.contact
  if (params.motion || params.scene) scanned.value = readAfter(params)
  await show()
  if (binding.value?.status === 'verified' && cameFor.value) proceed()
  else if (lacksName.value) applyAgain()
})

let timer: ReturnType<typeof setTimeout> | undefined
const stopPolling = () => clearTimeout(timer)
function pollLater() {
  stopPolling()
  timer = setTimeout(() => {
    if (binding.value?.status === 'pending') refresh()
    pollLater()
  }, POLL_EVERY)
}
onShow(pollLater)
onHide(stopPolling)
onUnmounted(stopPolling)

function showSaved(saved: Binding) {
  data.value = { binding: saved }
  if (asksContact.value) closeContact()
}
function closeContact() {
  if (isOnlyToAnswer(binding.value!))
    goBack() // to her answer
  else asksContact.value = false
}
function openForm(how: Record<string, string>) {
  const { property_id: home, estate, label, relation, came_for, to_answer, no_documents } = binding.value!
  const after = scanned.value ?? parseCameFor(came_for)
  const answer = after.answer || (to_answer ? 'later' : '')
  replaceBy('bind/name', { home, estate, label, relation, nodigits: no_documents ? '1' : '', ...after, answer, ...how })
}
const applyAgain = () => openForm({ earlier: binding.value!.id, nameless: lacksName.value ? '1' : '' })
const confirmNumber = () => openForm({}) // the form begins with WeChat's phone button
const proceed = () => resume({ ...binding.value!, came_for: cameFor.value }, replaceBy)
const withdraw = () => go('me/move', { id: binding.value!.id })
</script>
<template>
  <Opening v-if="lacksName" :title="title" />
  <view v-else-if="binding">
    <MessageScreen
      v-if="binding.in_review"
      :title="title"
      :who="binding.label"
      head="社区看过您的证件了"
      line="还要另一位工作人员再看一遍。您先不用再来。"
    />
    <ContactForm
      v-else-if="binding.status === 'pending' && asksContact"
      :binding="binding"
      @saved="showSaved"
      @skip="closeContact"
      @edit="applyAgain"
    />
    <SellerScreen v-else-if="binding.sold" :binding="binding" @edit="applyAgain" />
    <VerifyOffer
      v-else-if="isOnlyToAnswer(binding)"
      :binding="binding"
      :needed="!!scanned && !scanned.answer"
      @saved="showSaved"
      @edit="applyAgain"
      @confirm-number="confirmNumber"
    />
    <WaitingScreen
      v-else-if="binding.status === 'pending'"
      :binding="binding"
      :strip="sayStale(failed, at)"
      @saved="showSaved"
      @confirm-number="confirmNumber"
      @leave-number="asksContact = true"
      @edit="applyAgain"
    />
    <Screen
      v-else-if="binding.status === 'rejected'"
      :title="title"
      :who="binding.label"
      :aloud="['您的申请没有通过', binding.reason ?? '']"
    >
      <view class="ask">您的申请没有通过</view>
      <view v-if="binding.reason" class="paper">
        <view class="small">原因</view>
        <view class="strong text">{{ binding.reason }}</view>
      </view>
      <view v-if="binding.telephone" class="paper list"><CallRow name="社区电话" :number="binding.telephone" /></view>
      <button class="more" @click="withdraw">不是这一户，去掉 ›</button>
      <template #foot><button class="do" @click="applyAgain">改一改，再申请</button></template>
    </Screen>
    <Screen v-else-if="cameFor" :title="title" :who="binding.label" :aloud="['核实好了']">
      <view class="ask">核实好了</view>
      <template #foot><button class="do" @click="proceed">接着办之前的事</button></template>
    </Screen>
    <MessageScreen v-else :title="title" :who="binding.label" head="核实好了" />
  </view>
  <MessageScreen v-else-if="data" :title="title" who=" " head="这份申请已经结束了" line="现在的房子，在“我家”里看。" />
  <Opening v-else :title="title" :failed="failed" @again="show" />
</template>
