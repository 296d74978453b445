<script setup lang="ts">
// An agreement or a certificate as text. Each row of a table is a paragraph, so that it fits any type size.
import type { Schema } from '../api/call'
import { listRows } from '../words/paper'

defineProps<{ blocks: Schema['TextBlock'][] }>()
const classes: Record<string, string> = {
  title: 'sub',
  warning: 'paper warning strong',
  heading: 'sub paper-heading',
  note: 'lead small',
}
</script>
<template>
  <view class="paper-text">
    <view v-for="(block, i) in blocks" :key="i">
      <view v-if="block.rows" class="paper">
        <view v-for="(row, j) in listRows(block)" :key="j" :class="j ? 'paper-row' : ''">
          <view class="text strong">{{ row.head }}</view>
          <view class="paper-cells">
            <view v-for="cell in row.cells" :key="cell" class="paper-cell">{{ cell }}</view>
          </view>
        </view>
      </view>
      <view v-else :class="['text', classes[block.style] ?? 'lead plain']">{{ block.text }}</view>
    </view>
  </view>
</template>
<style>
.paper-heading {
  margin-top: 24px;
}
.paper-row {
  margin-top: 10px;
  padding-top: 10px;
  border-top: 1px solid var(--line);
}
.paper-cells {
  display: flex;
  flex-wrap: wrap;
}
.paper-cell {
  max-width: 100%;
  margin-right: 16px;
}
</style>
