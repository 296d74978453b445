<script setup lang="ts">
// A bill's sum in large figures. A tap copies it as a bank's app takes it.
import { ref } from 'vue'
import { copyText } from '../platform/clipboard'
import { yuan } from '../words/amounts'

const props = defineProps<{ fen: number }>()
defineOptions({ options: { virtualHost: true } })

const isCopied = ref(false)
const copy = (): void => copyText(yuan(props.fen).replace(/[,元]/g, ''), () => (isCopied.value = true))
</script>
<template>
  <button class="more bill-sum" @click="copy">
    {{ yuan(fen) }}
    <view v-if="isCopied" class="small bill-note" role="status">已复制</view>
  </button>
</template>
