<script setup lang="ts">
// A voluntary offer to the estate: money, labour or goods. Whoever has made one sees her offers first.
import { computed, reactive, ref } from 'vue'
import { findKind, isOffer, KINDS, nameOffer, type Kind } from '../../offers/offers'
import { useOpenAmount } from '../../offers/openamount'
import OwnOffers from '../../offers/OwnOffers.vue'
import FormScreen from '../../parts/FormScreen.vue'
import LineIcon from '../../parts/LineIcon.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import Opening from '../../parts/Opening.vue'
import { go, replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { sumInputType } from '../../platform/sumInput'
import { useHousehold } from '../../use/household'
import { usePledges } from '../../use/lift'
import { useWrite } from '../../use/write'
import { readPositiveSum, yuan } from '../../words/amounts'
import { isEnded, type Pledge } from '../../words/pledge'
import { sayStale } from '../../words/stale'

const title = '自愿出一份'
const question = '您想为小区出点什么？'
const { id, home, otherHomes, overview, readParams, failed, show } = useHousehold('estate_id')
const pledges = usePledges()
const { amount: openAmount, refresh: refreshAmount } = useOpenAmount(overview, () => home.value?.property_id)
const isLoaded = ref(false)
const namedId = ref('') // a message names an offer in place of its estate
const latest = ref<Pledge>() // the answer to her last act, which the list may not have yet
const isAdding = ref(false)

const named = computed(() => pledges.all.value.find((p) => p.id === namedId.value))
const offers = computed((): Pledge[] => {
  const first = latest.value ?? named.value
  const isHere = (p: Pledge) => p.purpose.id === id.value && p.contributor.property_id === home.value?.property_id
  const others = pledges.all.value.filter((p) => isOffer(p) && isHere(p) && !isEnded(p) && p.id !== first?.id)
  return first ? [first, ...others] : others
})
const head = computed((): string => {
  if (!latest.value) return '您自愿出的'
  return isEnded(latest.value) ? '收回了' : '记下了，谢谢您'
})

const kind = ref<Kind>()
const typed = ref('')
const notes = reactive({ money: '', labour: '', goods: '' })
const sum = computed(() => readPositiveSum(typed.value))
const isMoney = computed(() => kind.value === 'money')
const detour = computed(() => (isMoney.value ? openAmount.value : undefined))
const replaced = computed(() => kind.value && offers.value.find((p) => !isEnded(p) && findKind(p) === kind.value))
const isReady = computed(() =>
  isMoney.value ? !!detour.value || !!sum.value.value : !!kind.value && !!notes[kind.value].trim(),
)
const button = computed((): string => {
  if (detour.value) return '去看筹资'
  return isMoney.value && sum.value.value ? `告诉社区：出${yuan(sum.value.value)}` : '告诉社区'
})
const hint = computed(() => (isMoney.value ? '这是另外自愿出的，现在不用交' : '全凭自愿，不想出了可以收回'))
const detourWords = '小区在筹资，您家的那一份还没交齐。想出钱，请交到筹资里。'
const write = reactive(useWrite<Pledge>(() => 'pledge.' + home.value?.property_id, showOffer))

function showOffer(offer: Pledge) {
  latest.value = offer
  isAdding.value = false
  kind.value = undefined
}

function send() {
  if (detour.value) return go(detour.value.page, detour.value.params)
  if (!home.value || !kind.value) return
  const offer = kind.value === 'money' ? undefined : kind.value
  const source = offer
    ? { source: 'in_kind' as const, amount_fen: 0 }
    : { source: 'cash' as const, amount_fen: sum.value.value! }
  write.submit('您自愿出的一份', 'renewal/pledge', 'post', '/api/v1/pledges', {
    body: {
      estate_id: id.value,
      property_id: home.value.property_id,
      sources: [source],
      offer,
      note: notes[kind.value],
    },
  })
}

async function open() {
  await Promise.all([show(), pledges.show()])
  if (named.value) readParams({ id: named.value.purpose.id, home: named.value.contributor.property_id! })
  await refreshAmount()
  isLoaded.value = !!overview.value && !!pledges.data.value
}

onPageLoad((params) => {
  namedId.value = params.id ?? ''
  readParams(params)
  open()
})
</script>
<template>
  <Opening v-if="!isLoaded" :title="title" :failed="failed ?? pledges.failed.value" @again="open" />
  <OwnOffers
    v-else-if="offers.length && !isAdding && !write.held"
    :title="title"
    :who="offers[0].contributor.label ?? ' '"
    :head="head"
    :strip="sayStale(pledges.failed.value, pledges.at.value)"
    :offers="offers"
    :may-add="!!home"
    @add="isAdding = true"
    @withdrawn="showOffer"
  />
  <FormScreen
    v-else-if="home"
    :title="title"
    :who="home.label"
    :aloud="[
      question,
      '出钱，出力，出东西',
      detour ? detourWords : isMoney ? '出多少元？' : kind ? KINDS[kind].question : '',
    ]"
    :write="write"
    :button="button"
    :ready="isReady"
    :mistake="isMoney && !detour ? sum.problem : ''"
    :hint="detour ? '' : hint"
    @send="send"
  >
    <view class="ask">{{ question }}</view>
    <view class="offer-kinds" role="radiogroup" aria-label="出什么">
      <button
        v-for="(one, code) in KINDS"
        :key="code"
        :class="['tile', kind === code ? 'on' : '']"
        role="radio"
        :aria-checked="kind === code"
        @click="kind = code"
      >
        <LineIcon :name="one.icon" />{{ one.name }}
      </button>
    </view>
    <view v-if="detour" class="paper" role="status">{{ detourWords }}</view>
    <template v-else-if="kind">
      <view v-if="isMoney" class="field">
        <view class="name">出多少元？</view>
        <input v-model="typed" class="input" aria-label="出多少元" :type="sumInputType()" inputmode="decimal" />
      </view>
      <view class="field">
        <view class="name">{{ KINDS[kind].question }}</view>
        <input
          v-if="isMoney"
          v-model="notes.money"
          class="input"
          aria-label="想说的话"
          placeholder-class="hint"
          placeholder="选填"
          :maxlength="200"
        />
        <textarea
          v-else
          v-model="notes[kind]"
          class="input words"
          :aria-label="KINDS[kind].question"
          :maxlength="200"
        />
      </view>
      <view v-if="replaced" class="lead">您说过{{ nameOffer(replaced) }}，以这次的为准。</view>
    </template>
    <button
      v-for="other in otherHomes"
      :key="other.id"
      class="more"
      @click="replaceBy('renewal/pledge', { id, home: other.property_id })"
    >
      换成{{ other.label }} ›
    </button>
  </FormScreen>
  <MessageScreen v-else :title="title" who=" " head="先找到您在这个小区的家" />
</template>
