<script setup lang="ts">
// Sends a card to somebody in WeChat; the page says which by `onShareAppMessage`. A browser copies the link.
// #ifdef H5
import { copyText } from './clipboard'
import { showFailure } from './failure'
// #endif

const props = defineProps<{ label: string; link: string; calm?: boolean; off?: boolean }>()
defineOptions({ options: { virtualHost: true } })
// #ifdef H5
const copy = () => !props.off && copyText(location.href.split('#')[0] + '#' + props.link, () => emit('sent'), fail)
const fail = () => showFailure('链接没有复制上', '请允许浏览器使用剪贴板，再点一次。')
const emit = defineEmits<{ sent: [] }>()
// #endif
</script>
<template>
  <!-- #ifdef MP-WEIXIN -->
  <button :class="['do', calm ? 'calm' : '', off ? 'off' : '']" :open-type="off ? '' : 'share'">{{ label }}</button>
  <!-- #endif -->
  <!-- #ifdef H5 -->
  <button :class="['do', calm ? 'calm' : '', off ? 'off' : '']" @click="copy">{{ label }}</button>
  <!-- #endif -->
</template>
