<script setup lang="ts">
// The account to pay into. A tap on a line copies that line alone, as a bank's app needs it.
import { ref } from 'vue'
import { copyText } from '../platform/clipboard'
import type { TransferFact } from './bill'

defineProps<{ facts: TransferFact[] }>()
defineOptions({ options: { virtualHost: true } })
const copied = ref('')
const copy = (fact: TransferFact): void => copyText(fact.copy, () => (copied.value = fact.name))
</script>
<template>
  <view class="paper bill" aria-live="polite">
    <button v-for="fact in facts" :key="fact.name" class="more bill-line" @click="copy(fact)">
      <view class="bill-name">
        {{ fact.name }}
        <view v-if="copied === fact.name" class="good">已复制</view>
      </view>
      <view class="bill-value">
        {{ fact.value }}
        <text v-if="fact.note" class="small bill-note">{{ fact.note }}</text>
      </view>
    </button>
    <slot />
  </view>
</template>
