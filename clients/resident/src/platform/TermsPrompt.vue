<script setup lang="ts">
// The texts that a button 同意条款 agrees to, and the way to refuse them. WeChat's review wants both before consent.
import { showDialog } from './dialog'
// #ifdef MP-WEIXIN
import { showFailure } from './failure'
// #endif
import { go, goHome } from './navigate'

const props = defineProps<{
  home?: string // each street has its own notice
  instead: string // how to go on without agreeing
}>()
defineOptions({ options: { virtualHost: true } })

function refuse(): void {
  const answered = (leaves: boolean) => leaves && goHome()
  showDialog({ title: '不同意也可以', content: props.instead, cancel: '再看看', confirm: '回首页', answered })
}

// #ifdef MP-WEIXIN
function openGuide(): void {
  const fail = () => showFailure('指引没有打开', '请再点一次。还不行，请更新微信。')
  if (uni.canIUse('openPrivacyContract')) uni.openPrivacyContract({ fail })
  else fail()
}
// #endif
</script>
<template>
  <view class="paper terms">
    <view class="strong">请先看使用条款</view>
    <view class="terms-links">
      <button class="more" @click="go('text/privacy', { home, part: 'agreement' })">用户服务协议 ›</button>
      <button class="more" @click="go('text/privacy', { home })">个人信息保护告知 ›</button>
      <!-- #ifdef MP-WEIXIN -->
      <button class="more" @click="openGuide">隐私保护指引 ›</button>
      <!-- #endif -->
      <button class="more" @click="refuse">我不同意这些条款 ›</button>
    </view>
  </view>
</template>
