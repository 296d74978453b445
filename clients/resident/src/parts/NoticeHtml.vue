<script setup lang="ts">
// A notice's page as the server rendered it, with its tables as grids.
import { computed } from 'vue'
import { markDoorsInHtml } from '../words/doors'
import { splitPage } from '../words/noticeHtml'
import TextGrid from './TextGrid.vue'

const props = defineProps<{ html: string }>()
const parts = computed(() => splitPage(props.html))
</script>

<template>
  <view>
    <view v-for="(part, i) in parts" :key="i">
      <TextGrid v-if="part.rows" :rows="part.rows" />
      <rich-text v-else class="lead plain block notice-words" :nodes="markDoorsInHtml(part.html)" />
    </view>
  </view>
</template>

<style>
.notice-words {
  word-break: normal;
}
</style>
