<script setup lang="ts">
// The lift plan below a ballot's question. A home that pays reads its share first, any other where the lift stands.
import { sayLiftPlan, sayLiftShare, type BallotLift } from './lifts'
import LiftSite from './LiftSite.vue'

defineProps<{ lift: BallotLift }>()
</script>
<template>
  <view>
    <LiftSite v-if="!lift.share_fen" :plan-id="lift.plan_id" :site="lift" :drawings="lift.drawing_ids" />
    <view class="lead plain">
      <view class="strong">{{ sayLiftShare(lift) }}</view>
      <view>{{ sayLiftPlan(lift) }}</view>
    </view>
    <LiftSite v-if="lift.share_fen" :plan-id="lift.plan_id" :site="lift" :drawings="lift.drawing_ids" />
  </view>
</template>
