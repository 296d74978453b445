<script setup lang="ts">
// The whole agreement, which comes before every signature: the home's own sums, the terms, and then the tables.
import { computed } from 'vue'
import type { Schema } from '../api/call'
import DeniedList from '../entries/DeniedList.vue'
import { openPaper } from '../use/files'
import { yuan } from '../words/amounts'
import { priceOf, sayStanding, type Share } from '../words/liftsteps'
import { sayPaper } from '../words/paper'
import OwnSum from './OwnSum.vue'
import PaperText from './PaperText.vue'
import Screen from './Screen.vue'

const props = defineProps<{
  plan: Schema['LiftPlanBody']
  mine: Share
  text: Schema['ResidentAgreementTextBody']
  changed: boolean // an earlier version was read on this page
}>()
const emit = defineEmits<{ read: [number] }>()
defineOptions({ options: { virtualHost: true } })
const head = computed(() => (props.changed ? '协议改过了，请重新看' : '请先看协议'))
const terms = computed(() => props.text.blocks.filter((block) => block.is_term))
const tables = computed(() => props.text.blocks.filter((block) => !block.is_term))
const ownLines = computed(() => {
  const { mine, plan } = props
  const yearly = plan.running
    ? `以后每年${yuan(mine.yearly_fen)}，是电费和维护。`
    : '以后的电费和维护另外出，多少还没有估算。'
  return [
    mine.share_fen ? '' : '装电梯，您家不用出钱。',
    mine.share_fen || mine.yearly_fen ? yearly : '',
    mine.occupied ? '电梯要占用您家的地方。' : '',
    mine.compensation_fen ? `给您家补偿${yuan(mine.compensation_fen)}。` : '',
    sayStanding(mine),
  ].filter(Boolean)
})
const aloud = computed(() => [
  head.value,
  props.mine.share_fen ? `您家出${yuan(priceOf(props.mine))}` : '',
  ...ownLines.value,
  ...sayPaper([...terms.value, ...tables.value]),
])
const openPdf = () => openPaper(`/api/v1/lift-plans/${props.plan.id}/agreement.pdf`)
</script>
<template>
  <Screen title="协议" :who="mine.label" :aloud="aloud" :step="text.version">
    <view :class="['ask', changed ? 'now' : '']">{{ head }}</view>
    <DeniedList :denied="mine.denied" />
    <view class="paper">
      <OwnSum v-if="mine.share_fen" name="您家出" :fen="priceOf(mine)" />
      <view v-for="line in ownLines" :key="line">{{ line }}</view>
    </view>
    <view class="lead small">先看条款。方案和各家的钱数在后面。</view>
    <PaperText :blocks="terms" />
    <view class="part">方案和各家的钱数</view>
    <PaperText :blocks="tables" :home="mine.label" />
    <button class="more" @click="openPdf">打开打印用的文件 ›</button>
    <template #foot><button class="do" @click="emit('read', text.version)">看完了，下一步</button></template>
  </Screen>
</template>
