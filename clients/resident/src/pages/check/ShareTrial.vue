<script setup lang="ts">
// The residents' share button. WeChat does not say whether a card was sent, so the tester does.
import Screen from '../../parts/Screen.vue'
import ShareButton from '../../platform/ShareButton.vue'

const props = defineProps<{ device: string; link: string; tried: boolean }>()
const emit = defineEmits<{ back: []; copied: []; answer: [wasSeen: boolean] }>()
defineOptions({ options: { virtualHost: true } })

function confirm(): void {
  if (props.tried) emit('answer', true)
}
</script>
<template>
  <Screen title="手机自检" :who="device" inner @back="emit('back')">
    <view class="ask">转发以后，收到了吗？</view>
    <view class="paper text">
      <!-- #ifdef MP-WEIXIN -->
      <view>发给同事或“文件传输助手”，应该收到一张绿色的卡片。</view>
      <!-- #endif -->
      <!-- #ifdef H5 -->
      <view role="status">{{ tried ? '链接复制好了' : '网页版只复制链接' }}，请粘贴给同事或“文件传输助手”。</view>
      <!-- #endif -->
      <view class="small">程序不知道发没发出去，结果以您的回答为准。</view>
    </view>
    <view class="lead"><ShareButton label="发一次试试" :link="link" :calm="tried" @sent="emit('copied')" /></view>
    <template #foot>
      <view class="pair">
        <button class="do calm" @click="emit('answer', false)">没收到</button>
        <button :class="['do', tried ? '' : 'off']" @click="confirm">收到了</button>
      </view>
    </template>
  </Screen>
</template>
