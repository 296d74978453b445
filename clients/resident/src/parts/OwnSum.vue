<script setup lang="ts">
// A home's sum in large figures.
import { yuan } from '../words/amounts'

defineProps<{ name?: string; fen: number }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <view class="own-sum">
    <view v-if="name" class="own-sum-name">{{ name }}</view>
    <view class="own-sum-figure">{{ yuan(fen) }}</view>
  </view>
</template>
<style>
.own-sum {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
}
.own-sum-name {
  margin-right: 8px;
}
.own-sum-figure {
  font-size: calc(35 * var(--px));
  font-weight: 700;
}
</style>
