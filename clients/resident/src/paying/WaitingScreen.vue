<script setup lang="ts">
// A bill that waits for the office: the home said 我交了, or its receipt awaits the second check.
import { computed } from 'vue'
import NextButton from '../next/NextButton.vue'
import CallRow from '../parts/CallRow.vue'
import Screen from '../parts/Screen.vue'
import { yuan } from '../words/amounts'
import { dated } from '../words/dates'
import { nameMatter, namePayer, type Bill } from './bill'

interface Stage {
  head: string
  line?: string
  state: 'done' | 'current' | 'later'
}

const props = defineProps<{ bill: Bill; strip: string; telephone?: string; trouble: string }>()
const emit = defineEmits<{ unpaid: []; account: [] }>()
defineOptions({ options: { virtualHost: true } })

const KEEP_PAPERS = '回单、收据请留好'
const isEntered = computed(() => props.bill.state === 'checking')
const head = computed(() => {
  if (isEntered.value) return '社区登记了，正在核对'
  return props.bill.read_only ? '房主说交了，等社区查账' : '记下了，等社区查账'
})
const line = computed(() =>
  isEntered.value
    ? `${nameMatter(props.bill)}的这笔钱，不用再交一次。`
    : `${nameMatter(props.bill)}，${namePayer(props.bill)}的${yuan(props.bill.to_come_fen)}`,
)
const stages = computed((): Stage[] => {
  if (isEntered.value)
    return [
      { head: '社区登记了' + yuan(props.bill.arriving_fen ?? 0), state: 'done' },
      { head: '等另一个人再核对一遍', line: KEEP_PAPERS, state: 'current' },
    ]
  return [
    { head: namePayer(props.bill) + '说交了', line: dated(props.bill.said_paid_on ?? ''), state: 'done' },
    { head: '等社区查这笔钱', line: KEEP_PAPERS, state: 'current' },
    { head: '对上了，就算交了', state: 'later' },
  ]
})
const aloud = computed(() => [head.value, line.value, ...stages.value.flatMap((s) => [s.head, s.line ?? ''])])
</script>
<template>
  <Screen title="交钱" :who="bill.label" :aloud="aloud" :strip="strip" :step="bill.state">
    <view class="ask">{{ head }}</view>
    <view class="lead plain">{{ line }}</view>
    <view class="paper">
      <view v-for="stage in stages" :key="stage.head" :class="['pay-stage', stage.state]">
        <view :class="stage.state === 'current' ? 'good' : ''">{{ stage.head }}</view>
        <view v-if="stage.line" class="small">{{ stage.line }}</view>
      </view>
    </view>
    <button v-if="!isEntered" class="more" @click="emit('account')">
      {{ bill.pay_to ? '再看一下账号' : '再看一下去哪里交' }} ›
    </button>
    <view v-else-if="telephone" class="paper list"><CallRow name="钱数不对，找社区" :number="telephone" /></view>
    <slot />
    <template #foot>
      <view v-if="trouble" class="say now">{{ trouble }}</view>
      <button v-if="!isEntered && !bill.read_only" class="do calm pay-undo" @click="emit('unpaid')">
        按错了，我还没交
      </button>
      <NextButton />
    </template>
  </Screen>
</template>
<style>
.pay-stage {
  position: relative;
  padding: 0 0 12px 30px;
}
.pay-stage:last-child {
  padding-bottom: 0;
}
.pay-stage::before {
  position: absolute;
  top: 0.35em;
  left: 0;
  box-sizing: border-box;
  width: 16px;
  height: 16px;
  border: 2px solid var(--ink-3);
  border-radius: 50%;
  content: '';
}
.pay-stage.done::before {
  border: 8px solid var(--brand);
}
.pay-stage.current::before {
  border: 5px solid var(--brand);
}
.pay-stage:not(:last-child)::after {
  position: absolute;
  top: calc(0.35em + 20px);
  bottom: 0;
  left: 7px;
  width: 2px;
  background: var(--line);
  content: '';
}
</style>
