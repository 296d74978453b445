<script setup lang="ts">
// The office's text as paragraphs and tables that fit a phone.
import { computed } from 'vue'
import { large } from '../platform/screen'
import { layOut } from '../words/markdown'

const props = defineProps<{ text: string }>()
const LARGE_LINE = 11 // characters
const paragraphs = computed(() => layOut(props.text, large.value ? LARGE_LINE : undefined))
</script>

<template>
  <view>
    <view v-for="(p, i) in paragraphs" :key="i" :class="['text', 'lead', 'plain', p.head ? 'strong' : '']">
      <view v-if="p.rows" class="text-table" role="table">
        <view v-for="(row, n) in p.rows" :key="n" :class="['text-row', n ? '' : 'strong']" role="row">
          <view v-for="(cell, at) in row" :key="at" class="text-cell" :role="n ? 'cell' : 'columnheader'">{{
            cell
          }}</view>
        </view>
      </view>
      <text v-else>{{ p.words }}</text>
    </view>
  </view>
</template>

<style>
.text-table {
  display: table;
  width: 100%;
  border-collapse: collapse;
  background: #fff;
}
.text-row {
  display: table-row;
}
.text-cell {
  display: table-cell;
  padding: 6px 4px;
  border: 1px solid #7a8590;
  text-align: center;
}
</style>
