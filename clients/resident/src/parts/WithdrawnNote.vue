<script setup lang="ts">
// What stands first on every page of a withdrawn notice.
import { withdrawnHead } from '../words/notice'

defineProps<{ title: string; why: string }>()
</script>
<template>
  <view role="alert">
    <view class="ask now">{{ withdrawnHead }}</view>
    <view v-if="title" class="lead plain text">“{{ title }}”不算数了。</view>
    <view class="paper warning strong text">{{ why }}</view>
  </view>
</template>
