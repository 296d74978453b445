<script setup lang="ts">
// On what condition a home would pay its share.
import { computed, ref } from 'vue'
import type { Schema } from '../../api/call'
import Screen from '../../parts/Screen.vue'
import { sumInputType } from '../../platform/sumInput'
import { readPositiveSum } from '../../words/amounts'

// verb: 出, or 先交 if the limit is on a sum that includes an advance.
const props = defineProps<{ who: string; payers: number; verb: string; isRunning: boolean }>()
const emit = defineEmits<{ send: [Schema['OnlyIfBody']]; back: [] }>()
defineOptions({ options: { virtualHost: true } })

const QUESTIONS = ['至少几户一起出，您才出？', `您家最多${props.verb}多少元？`]
const homes = ref(props.payers)
const most = ref('')
const sum = computed(() => readPositiveSum(most.value))
const mistake = computed(() => (most.value.trim() && sum.value.problem) || '')
const isReady = computed(() => !props.isRunning && !mistake.value)
const step = (by: number) => (homes.value = Math.min(Math.max(homes.value + by, 2), props.payers))
const send = () => isReady.value && emit('send', { min_homes: homes.value, max_fen: sum.value.value })
</script>
<template>
  <Screen title="加装电梯" :who="who" :aloud="QUESTIONS" inner @back="emit('back')">
    <view class="ask">{{ QUESTIONS[0] }}</view>
    <view class="stepper lift-payers">
      <button class="do" aria-label="少一户" @click="step(-1)">−</button>
      <view class="figure" role="status">
        {{ homes }}
        <view class="small">户，共{{ payers }}户</view>
      </view>
      <button class="do" aria-label="多一户" @click="step(1)">＋</button>
    </view>
    <view>{{ QUESTIONS[1] }}</view>
    <input
      v-model="most"
      class="input"
      :aria-label="`您家最多${verb}多少元`"
      :type="sumInputType()"
      inputmode="decimal"
      placeholder-class="hint"
      placeholder="选填"
    />
    <template #foot>
      <view :class="['say', mistake ? 'now' : '']">{{ mistake || '社区看得到您的条件' }}</view>
      <button :class="['do', isReady ? '' : 'off']" @click="send">{{ isRunning ? '正在交' : '告诉社区' }}</button>
    </template>
  </Screen>
</template>
