<script setup lang="ts">
// What an organiser sees of the neighbours, and what he does not.
import LineIcon from '../../parts/LineIcon.vue'
import { ORGANISER_DOES_NOT_SEE, ORGANISER_SEES } from '../../words/organiser'

defineProps<{ who: string }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <view class="paper lift-task">
    <view class="topic"><LineIcon name="eye" />{{ who }}会看到</view>
    <view class="strong">{{ ORGANISER_SEES }}</view>
    <view class="small strong sight-limit"><LineIcon name="eyeOff" />{{ who }}看不到</view>
    <view>{{ ORGANISER_DOES_NOT_SEE }}</view>
  </view>
</template>
<style>
.sight-limit {
  margin-top: 8px;
  padding-top: 8px;
  border-top: 1px solid var(--line);
}
</style>
