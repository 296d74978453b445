<script setup lang="ts">
// What staff recorded, with the choice or the sum highlighted.
import type { Entry } from '../words/entries'

defineProps<{ entry: Entry }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <view>
    <view class="headline">
      <view>社区登记了</view>
      {{ entry.what }}{{ entry.says ? '：' : '' }}<view v-if="entry.says" class="entry-says">{{ entry.says }}</view>
    </view>
    <view v-for="(line, i) in entry.details" :key="i" class="text">{{ line }}</view>
  </view>
</template>
<style>
.entry-says {
  display: inline-block;
  padding: 0 8px;
  border-radius: 8px;
  background: var(--wait-soft);
}
</style>
