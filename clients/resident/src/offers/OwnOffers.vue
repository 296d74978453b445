<script setup lang="ts">
// One's offers to an estate, where each stands, and taking one back.
import { computed, reactive } from 'vue'
import NextButton from '../next/NextButton.vue'
import ListRow from '../parts/ListRow.vue'
import Screen from '../parts/Screen.vue'
import { showDialog } from '../platform/dialog'
import { go } from '../platform/navigate'
import { useWrite } from '../use/write'
import { isEnded, type Pledge } from '../words/pledge'
import { isInKind, mayWithdraw, nameOffer, sayState } from './offers'

const props = defineProps<{
  title: string
  who: string
  head: string
  strip: string
  offers: Pledge[]
  mayAdd: boolean
}>()
const emit = defineEmits<{ add: []; withdrawn: [offer: Pledge] }>()
defineOptions({ options: { virtualHost: true } })

const write = reactive(
  useWrite<Pledge>(
    () => 'withdraw.offer',
    (offer) => emit('withdrawn', offer),
  ),
)
const aloud = computed(() => [
  props.head,
  ...props.offers.flatMap((offer) => [nameOffer(offer), offer.note ?? '', sayState(offer)]),
])

function withdraw(offer: Pledge): void {
  const path = { id: offer.id }
  showDialog({
    title: `不${nameOffer(offer)}了吗？`,
    content: '改了主意，可以再来说。',
    confirm: '收回，不出了',
    cancel: '先留着',
    answered: (isSure) => {
      if (isSure) write.submit('收回自愿出的一份', 'renewal/pledge', 'post', '/api/v1/pledges/{id}/withdraw', { path })
    },
  })
}
</script>
<template>
  <Screen :title="title" :who="who" :aloud="aloud" :strip="write.held ? '收回还没有交上去，有网时会自动交' : strip">
    <view class="ask">{{ head }}</view>
    <view v-for="offer in offers" :key="offer.id" class="paper">
      <view class="sub">{{ nameOffer(offer) }}</view>
      <view v-if="offer.note" class="offer-note">{{ offer.note }}</view>
      <view class="small">{{ sayState(offer) }}</view>
      <button v-if="!isInKind(offer) && !isEnded(offer)" class="more" @click="go('lift/pay', { id: offer.id })">
        {{ offer.to_come_fen ? '看怎么交' : '看这笔钱' }} ›
      </button>
      <button v-if="mayWithdraw(offer) && !write.held && !write.running" class="more" @click="withdraw(offer)">
        不想出了，收回 ›
      </button>
    </view>
    <view v-if="mayAdd" class="paper list"><ListRow head="再出一份" @open="emit('add')" /></view>
    <template #foot>
      <view v-if="write.refused" class="say now">{{ write.refused }}</view>
      <NextButton />
    </template>
  </Screen>
</template>
<style>
.offer-note {
  margin: 4px 0;
  word-break: normal;
}
</style>
