<script setup lang="ts">
// On a result's page: until when it is posted (公示), and how to object.
import { go } from '../platform/navigate'
import { dated } from '../words/dates'
import type { Motion } from '../words/motion'

defineProps<{ posted: NonNullable<Motion['result_notice']> }>()
</script>
<template>
  <view class="paper">
    <view class="strong">{{ posted.running ? `结果公示到${dated(posted.ends_on)}` : '结果已经公示完了' }}</view>
    <button v-if="posted.spoken" class="more" @click="go('notice/detail', { id: posted.id, full: '1' })">
      看您提的意见 ›
    </button>
    <view v-else class="links posting-links">
      <button v-if="posted.running" class="more" @click="go('notice/object', { id: posted.id })">我有意见 ›</button>
      <button class="more" @click="go('notice/detail', { id: posted.id, full: '1' })">看公示 ›</button>
    </view>
  </view>
</template>
<style>
.posting-links {
  margin-bottom: -14px;
}
</style>
