<script setup lang="ts">
// Whom to call: the whole row dials.
import { dial } from '../platform/media'

defineProps<{ name: string; number: string }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <button class="row still" @click="dial(number)">
    <view>
      <view class="strong">{{ name }}</view>
      <view class="small">{{ number }}</view>
    </view>
    <view class="pill good dial">拨打</view>
  </button>
</template>
<style>
.dial {
  flex: none;
  font-size: var(--side);
}
</style>
