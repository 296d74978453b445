<script setup lang="ts">
// A page before it has anything to show: that it opens, or why it does not, and what to do then.
import { onUnmounted } from 'vue'
import { Unanswered } from '../api/call'
import { onLineBack } from '../platform/line'
import { goBack } from '../platform/navigate'
import Screen from './Screen.vue'
import SelfCheckLink from './SelfCheckLink.vue'

const props = defineProps<{ title: string; first?: boolean; failed?: Error }>()
const emit = defineEmits<{ again: [] }>()
onUnmounted(onLineBack(() => props.failed instanceof Unanswered && emit('again')))
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <Screen :title="title" :first="first" who=" ">
    <slot />
    <view class="ask">{{ failed?.message ?? '正在打开' }}</view>
    <SelfCheckLink v-if="first && failed" />
    <template v-if="failed" #foot>
      <button v-if="failed instanceof Unanswered" class="do" @click="emit('again')">再试一次</button>
      <button v-else class="do" @click="goBack">知道了</button>
    </template>
  </Screen>
</template>
