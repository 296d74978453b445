<script setup lang="ts">
// What a collection asks of one's home: one tap pledges it.
import { computed, reactive, ref } from 'vue'
import { call } from '../../api/call'
import { useDenied } from '../../entries/denied'
import DeniedList from '../../entries/DeniedList.vue'
import { useNextAct } from '../../next/nextact'
import FormScreen from '../../parts/FormScreen.vue'
import ListRow from '../../parts/ListRow.vue'
import Opening from '../../parts/Opening.vue'
import PaymentFacts from '../../parts/PaymentFacts.vue'
import { go } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import { yuan } from '../../words/amounts'
import {
  adviseOnAmount,
  explainAmount,
  factsOfAmount,
  headOfAmount,
  isPayable,
  type Collection,
} from '../../words/collection'
import { sayStale } from '../../words/stale'

const title = '小区筹资'
const id = ref('')
const homeId = ref<string>()
const { data, at, failed, show } = useQuery(
  () => 'collection.' + id.value,
  () => call('get', '/api/v1/collections/{id}', { path: { id: id.value } }),
)
const home = computed(() => data.value?.homes.find((h) => h.property_id === homeId.value) ?? data.value?.homes[0])
const { denied, showDenied } = useDenied((entry) => !!entry.pledge_id && entry.pledge_id === home.value?.pledge_id)
const view = computed(() => {
  const [c, h] = [data.value, home.value]
  if (!c || !h) return undefined
  return {
    head: headOfAmount(c, h),
    why: `${c.title}。${explainAmount(c, h)}`,
    facts: factsOfAmount(c, h),
    advice: adviseOnAmount(c, h),
    mayPromise: isPayable(c, h) && h.promised_fen < h.asked_fen,
    otherHomes: c.homes.filter((other) => other !== h),
  }
})
const write = reactive(
  useWrite<Collection>(
    () => `collection.${id.value}.${home.value?.property_id}`,
    (answer) => (data.value = answer),
  ),
)
const next = useNextAct(() => home.value?.pledge_id)

function send() {
  if (!home.value || !view.value?.mayPromise) return next.proceed()
  const { property_id, asked_fen } = home.value
  write.submit(
    `您愿意出的${yuan(asked_fen)}`,
    'renewal/collection',
    'put',
    '/api/v1/collections/{id}/pledges/{property_id}',
    {
      path: { id: id.value, property_id },
      body: { amount_fen: asked_fen },
    },
  )
}

onPageLoad((params) => {
  id.value = params.id ?? ''
  homeId.value = params.home
  show().then(() => home.value?.pledge_id && void showDenied())
  next.load()
})
</script>
<template>
  <FormScreen
    v-if="data && home && view"
    :title="title"
    :who="home.label"
    :aloud="[view.head, view.why, ...view.facts.flatMap((f) => [f.name, f.value]), view.advice]"
    :write="write"
    :button="view.mayPromise ? `愿意出${yuan(home.asked_fen)}` : next.label.value"
    :hint="sayStale(failed, at) || (view.mayPromise ? '按了不扣钱，也可以直接去交' : '')"
    :step="home.property_id + view.head"
    ready
    @send="send"
  >
    <view class="ask">{{ view.head }}</view>
    <view class="lead">{{ view.why }}</view>
    <DeniedList :denied="denied" />
    <PaymentFacts :facts="view.facts" />
    <view v-if="view.advice" class="lead">{{ view.advice }}</view>
    <view class="paper list">
      <ListRow head="大家出了多少" :line="data.progress_words" @open="go('renewal/funds', { id: data.estate_id })" />
      <ListRow v-if="home.received_fen" head="看出资证明" @open="go('text/paper', { pledge: home.pledge_id })" />
      <ListRow
        v-else-if="home.promised_fen && !home.arriving_fen"
        head="不想出了，收回"
        @open="go('lift/withdraw', { id: home.pledge_id! })"
      />
      <ListRow
        v-for="other in view.otherHomes"
        :key="other.property_id"
        :head="`看${other.label}`"
        @open="homeId = other.property_id"
      />
    </view>
  </FormScreen>
  <Opening v-else :title="title" :failed="failed" @again="show" />
</template>
