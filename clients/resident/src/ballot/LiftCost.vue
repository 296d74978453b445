<script setup lang="ts">
// The lift plan below a ballot's question: the home's share or compensation, the cost and the site.
import { listLiftTerms, OUTDATED, type BallotLift } from './lifts'
import LiftSite from './LiftSite.vue'
import TermTable from './TermTable.vue'

defineProps<{ lift: BallotLift }>()
</script>
<template>
  <view>
    <view v-if="lift.outdated" class="paper warning">{{ OUTDATED }}</view>
    <TermTable :terms="listLiftTerms(lift)" />
    <LiftSite :plan-id="lift.plan_id" :drawings="lift.drawing_ids" />
  </view>
</template>
