<script setup lang="ts">
// What was done on paper before the office used Gongdi, each with its mark.
import type { components } from '../api/schema'
import { go } from '../platform/navigate'
import { dated } from '../words/dates'
import ListRow from './ListRow.vue'

defineProps<{ records: components['schemas']['OutsideRecordBody'][] }>()
</script>
<template>
  <view class="paper list">
    <ListRow
      v-for="record in records"
      :key="record.id"
      :head="`${record.title}：${record.outcome_words}`"
      :line="`${record.place}，${dated(record.ended_on)}。${record.mark}`"
      @open="go('renewal/record', { id: record.id })"
    />
  </view>
</template>
