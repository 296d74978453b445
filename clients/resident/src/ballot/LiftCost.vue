<script setup lang="ts">
// The lift plan below a ballot's question, the home's share first.
import { sayLiftPlan, sayLiftShare, type BallotLift } from './lifts'

defineProps<{ lift: BallotLift }>()
</script>
<template>
  <view class="lead plain">
    <view class="strong">{{ sayLiftShare(lift) }}</view>
    <view>{{ sayLiftPlan(lift) }}</view>
  </view>
</template>
