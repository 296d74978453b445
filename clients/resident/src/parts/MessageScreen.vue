<script setup lang="ts">
// A screen that only tells something: that it is done, or why there is nothing to do.
import { goHome } from '../platform/navigate'
import Screen from './Screen.vue'

defineProps<{ title: string; who: string; head: string; line?: string }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <Screen :title="title" :who="who" :aloud="[head, line ?? '']">
    <view class="ask">{{ head }}</view>
    <view v-if="line" class="lead plain text">{{ line }}</view>
    <slot />
    <template #foot><button class="do" @click="goHome">好了</button></template>
  </Screen>
</template>
