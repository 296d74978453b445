<script setup lang="ts">
// Nobody answered what was handed in: what is safe, and what to do now.
import { computed } from 'vue'
import Screen from './Screen.vue'

const props = defineProps<{ title: string; who: string; words: string; noNetwork: boolean; paper?: string; waits?: boolean }>()
defineEmits<{ again: [] }>()
defineOptions({ options: { virtualHost: true } })
const why = computed(() => (props.noNetwork ? '手机没有网' : '社区的系统没有回应'))
const arrived = computed(() => (props.waits ? '看到“收到了”，才算交了' : '看到“投好了”，才算投了'))
const safe = computed(() =>
  props.noNetwork ? `${props.words}已经记在手机里。有网的时候打开这里，会自动交。` : `不是您按错了。${props.words}已经记在手机里，这一页开着，会自动再交。`,
)
</script>
<template>
  <Screen :title="title" :who="who" :aloud="['还没有交上去，' + why, safe]">
    <view class="ask">还没有交上去，<text class="block">{{ why }}</text></view>
    <view class="lead plain">{{ safe }}</view>
    <view v-if="paper" class="paper">
      <view class="strong">{{ noNetwork ? arrived : '一直不行，就在纸上填' }}</view>
      <view class="small">{{ noNetwork ? '' : '到社区领，填好签名交回，一样算数。' }}{{ paper }}</view>
    </view>
    <slot />
    <template #foot><button class="do" @click="$emit('again')">再试一次</button></template>
  </Screen>
</template>
