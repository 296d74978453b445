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
    <view class="stage-line small">
      <view v-if="way.detail">{{ way.detail }}</view>
      <view v-if="way.then">{{ way.then }}</view>
    </view>
  </view>
</template>
<style>
.stage-line {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  justify-content: space-between;
}
.lift-stage .way {
  margin: 10px 0;
}
.lift-stage .way .mark {
  height: 10px;
  border-radius: 5px;
}
.lift-stage .way .here {
  background: var(--brand-soft);
  box-shadow: inset 0 0 0 2px var(--brand);
}
</style>
