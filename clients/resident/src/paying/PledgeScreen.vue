<script setup lang="ts">
// Where a pledge stands while nothing is to be paid: promised, received, paused, in doubt or over.
import { computed } from 'vue'
import DeniedList from '../entries/DeniedList.vue'
import NextButton from '../next/NextButton.vue'
import AdvanceSums from '../parts/AdvanceSums.vue'
import Screen from '../parts/Screen.vue'
import { sayAdvanceSums } from '../words/advance'
import { sayPledgeInDoubt, type Entry } from '../words/entries'
import { sayEnded, sayReason, whyNothingToPay, type Share } from '../words/liftsteps'
import { adviseOnPledge, headOfPledge, sayWhosePledge, sayWhyNotAsked, type Pledge } from '../words/pledge'

const props = defineProps<{ pledge?: Pledge; share?: Share; denied: Entry[]; strip: string; trouble: string }>()
defineOptions({ options: { virtualHost: true } })

const isSigned = computed(() => !!props.share?.agreement?.accept)
const doubt = computed(() => sayPledgeInDoubt(props.pledge, props.denied))
const head = computed(() => {
  const { pledge, share } = props
  if (pledge) return doubt.value || headOfPledge(pledge, isSigned.value)
  return whyNothingToPay(share!) || '您家现在不用交钱'
})
const lines = computed(() => {
  const { pledge, share } = props
  const reason = sayReason(share?.withdrawal_reason)
  if (!pledge) return [reason].filter(Boolean)
  const withdrawal = reason && (pledge.lapse_reason ? reason : `${sayEnded(share!)}。${reason}`)
  const advice = doubt.value ? '' : adviseOnPledge(pledge, isSigned.value)
  return [sayWhyNotAsked(pledge), sayWhosePledge(pledge), advice, withdrawal].filter(Boolean)
})
const advance = computed(() => (props.pledge?.back_fen && !doubt.value ? props.pledge : undefined))
</script>
<template>
  <Screen
    title="交钱"
    :who="pledge?.contributor.label ?? share?.label ?? ' '"
    :aloud="[head, ...lines, ...(advance ? sayAdvanceSums(advance) : [])]"
    :strip="strip"
    :step="pledge?.status"
  >
    <DeniedList :denied="denied" />
    <view class="ask">{{ head }}</view>
    <view v-for="line in lines" :key="line" class="lead">{{ line }}</view>
    <AdvanceSums v-if="advance" :own="advance" />
    <slot />
    <template #foot>
      <view v-if="trouble" class="say now">{{ trouble }}</view>
      <NextButton :after="pledge?.id" />
    </template>
  </Screen>
</template>
