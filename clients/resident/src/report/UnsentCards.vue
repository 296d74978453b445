<script setup lang="ts">
// The reports that wait on the phone, and every write that was lost. It needs no server.
import { computed, ref } from 'vue'
import { forgetLost, lost, sendAllAgain, waiting, type Waiting } from '../api/write'
import { shieldFromSecondTap } from '../platform/taps'
import EmergencyNumbers from './EmergencyNumbers.vue'
import { isReport } from './sending'

defineOptions({ options: { virtualHost: true } })
const reports = computed(() => waiting.value.filter(isReport))
const running = ref(false)

function quote(write: Waiting): string {
  const body = write.body as { text?: string; reason?: string; words?: string } | undefined
  const text = body?.text || body?.reason || body?.words
  return text ? `${write.words}：${text.slice(0, 20)}${text.length > 20 ? '…' : ''}` : write.words + '事'
}

async function retry() {
  shieldFromSecondTap()
  running.value = true
  await sendAllAgain()
  running.value = false
}
</script>
<template>
  <view>
    <view v-if="reports.length" class="paper first unsent-card">
      <view class="sub now">还没发出去，请打电话</view>
      <view v-for="write in reports" :key="write.key" class="small text">{{ quote(write) }}</view>
      <EmergencyNumbers headless />
      <view class="small">开着这一页，会自动再发</view>
      <button class="more" @click="retry">{{ running ? '正在发' : '现在再发一次 ›' }}</button>
    </view>
    <view v-for="write in lost" :key="write.name" class="paper first unsent-card">
      <view class="sub now">{{ write.words }}没有交上</view>
      <view class="lead plain text">{{ write.why }}</view>
      <EmergencyNumbers v-if="isReport(write)" />
      <view class="field"><button class="do calm" @click="forgetLost(write)">知道了</button></view>
    </view>
  </view>
</template>
