<script setup lang="ts">
// The stage that the office sees a lift in.
import type { Schema } from '../api/call'

defineProps<{ way: Schema['ResidentLiftStageBody'] }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <view class="paper first lift-stage">
    <view class="stage-line">
      <view class="sub good">现在：{{ way.name }}</view>
      <view v-if="way.number <= way.stages" class="small">第{{ way.number }}步，共{{ way.stages }}步</view>
    </view>
    <view class="way" aria-hidden="true">
      <view v-for="n in way.stages" :key="n" :class="['mark', { on: n < way.number, here: n === way.number }]" />
    </view>
    <view v-if="way.detail" class="small">{{ way.detail }}</view>
  </view>
</template>
