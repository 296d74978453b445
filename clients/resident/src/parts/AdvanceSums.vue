<script setup lang="ts">
// What a home pays first, gets back and bears in the end. The slot replaces the large figure.
import { computed } from 'vue'
import { listAdvanceSums, SUBSIDY_CAVEAT, type OwnPart } from '../words/advance'
import { yuan } from '../words/amounts'

const props = defineProps<{
  own: OwnPart
  toCome?: number // what a bill still asks for
  brief?: boolean // the page gives the caveat in other words
}>()
defineOptions({ options: { virtualHost: true } })

const sums = computed(() => listAdvanceSums(props.own, props.toCome))
</script>
<template>
  <view class="paper advance">
    <view class="advance-head">
      <view class="sub advance-name">{{ sums[0].name }}</view>
      <slot>
        <view class="advance-figure">{{ yuan(sums[0].fen) }}</view>
      </slot>
    </view>
    <view v-for="sum in sums.slice(1)" :key="sum.name" class="advance-line">
      <view>{{ sum.name }}</view>
      <view class="strong">{{ yuan(sum.fen) }}</view>
    </view>
    <view v-if="!brief" class="small">{{ SUBSIDY_CAVEAT }}</view>
  </view>
</template>
<style>
.paper.advance {
  margin: 4px 0 8px;
  padding: 4px 14px 8px;
}
.advance-head,
.advance-line {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
}
.advance-head {
  margin-bottom: 4px;
  border-bottom: 1px solid var(--line);
}
.advance-name {
  margin-right: 10px;
}
.advance-figure {
  font-size: calc(35 * var(--px));
  font-weight: 700;
}
.advance-line {
  justify-content: space-between;
}
</style>
