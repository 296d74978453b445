<script setup lang="ts">
// Forwards the page's card to a chat group. A browser copies the link instead, and says what to do with it.
import { ref } from 'vue'
import ShareButton from '../platform/ShareButton.vue'

defineProps<{ link: string }>()
defineOptions({ options: { virtualHost: true } })
const copied = ref(false)
</script>
<template>
  <view class="forward" aria-live="polite">
    <ShareButton :label="copied ? '复制好了，到群里粘贴' : '转发到微信群'" :link="link" calm @sent="copied = true" />
  </view>
</template>
<style>
.forward {
  margin-top: 16px;
}
</style>
