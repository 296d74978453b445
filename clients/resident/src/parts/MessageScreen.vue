<script setup lang="ts">
// A screen that only tells something: that it is done, or why there is nothing to do.
import NextButton from '../next/NextButton.vue'
import Screen from './Screen.vue'

defineProps<{ title: string; who: string; head: string; line?: string }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <Screen :title="title" :who="who" :aloud="[head, line ?? '']">
    <view class="ask">{{ head }}</view>
    <view v-if="line" class="lead plain text">{{ line }}</view>
    <slot />
    <template #foot><NextButton /></template>
  </Screen>
</template>
