<script setup lang="ts">
// Whom to call when a report has not arrived. The national numbers need no server.
import { computed } from 'vue'
import type { Schema } from '../api/call'
import CallRow from '../parts/CallRow.vue'

const props = defineProps<{ numbers?: Schema['NumberBody'][] }>()
defineOptions({ options: { virtualHost: true } })
const national = [
  { number: '119', label: '火警、抢险救援' },
  { number: '120', label: '急救' },
  { number: '110', label: '报警' },
]
const shown = computed(() => (props.numbers?.length ? props.numbers : national))
</script>
<template>
  <view>
    <view class="lead"><text class="now strong">有危险不要等，先打电话</text></view>
    <view class="paper list">
      <CallRow v-for="n in shown" :key="n.number" :name="n.label" :number="n.number" />
    </view>
  </view>
</template>
