<script setup lang="ts">
// The words suggest a danger: whom to call, and whether anybody is in danger now. The question may stay unanswered.
import { computed } from 'vue'
import type { Schema } from '../api/call'
import ChoiceButton from '../parts/Choice.vue'
import Screen from '../parts/Screen.vue'
import { dial } from '../platform/media'
import { adviceFor } from '../words/complaint'
import type { DangerAnswer } from './danger'

const props = defineProps<{
  title: string
  who: string
  reading: Schema['ResidentSuggestedBody']
  answer?: DangerAnswer
  certain?: boolean // it is a danger whatever the answer, so none is asked for
  busy?: string // why it cannot be sent at the moment
}>()
const emit = defineEmits<{ answer: [DangerAnswer]; send: []; back: [] }>()
defineOptions({ options: { virtualHost: true } })

const question = '现在有人有危险吗？'
const answers: Record<DangerAnswer, string> = { yes: '有', unsure: '说不准', no: '没有' }
const advice = computed(() => adviceFor(props.reading.danger ?? ''))
const first = computed(() => props.reading.emergency_numbers[0])
const aloud = computed(() => [
  '先离开，再打电话',
  advice.value,
  ...(props.certain ? [] : [question, ...Object.values(answers)]),
])
const button = computed(() => (props.answer === 'no' && !props.certain ? '按平常的事交上去' : '把这件事交上去'))
</script>
<template>
  <Screen :title="title" :who="who" :aloud="aloud" inner @back="emit('back')">
    <view class="ask now">先离开，再打电话</view>
    <view class="lead plain">{{ advice }}</view>
    <view v-if="first" class="first-call">
      <button class="do alarm" @click="dial(first.number)">
        <text class="first-number">打 {{ first.number }}</text>
        <text class="first-label">{{ first.label }}</text>
      </button>
    </view>
    <view class="pair">
      <button v-for="n in reading.emergency_numbers.slice(1)" :key="n.number" class="do calm" @click="dial(n.number)">
        打 {{ n.number }}<text class="small">{{ n.label }}</text>
      </button>
    </view>
    <slot />
    <template #foot>
      <view v-if="certain" class="say soft">打完电话，再告诉街道</view>
      <template v-else>
        <view class="say"
          ><text class="strong">{{ question }}</text></view
        >
        <view class="answers">
          <ChoiceButton
            v-for="(label, value) in answers"
            :key="value"
            :label="label"
            :on="answer === value"
            @choose="emit('answer', value)"
          />
        </view>
      </template>
      <button :class="['do', busy ? 'off' : 'calm']" data-eventsync="true" @click="emit('send')">
        {{ busy || button }}
      </button>
    </template>
  </Screen>
</template>
<style>
.first-call {
  margin: 12px 0 10px;
}
.first-number {
  font-size: calc(34 * var(--px));
}
.first-label {
  font-size: var(--side);
  font-weight: 400;
}
</style>
