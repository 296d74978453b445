<script setup lang="ts">
// The organiser, below his estimate for one's floor if he has handed one in.
import { computed } from 'vue'
import LineIcon from '../../parts/LineIcon.vue'
import OwnSum from '../../parts/OwnSum.vue'
import { ESTIMATE_CAVEAT, roundEstimate, type Lead } from '../../words/organiser'
import OrganiserRow from './OrganiserRow.vue'

const props = defineProps<{ lead: Lead }>()
defineOptions({ options: { virtualHost: true } })
const each = computed(() => props.lead.estimate?.each_fen)
</script>
<template>
  <view class="paper list organiser-card">
    <view v-if="each !== undefined" class="organiser-estimate">
      <view>按牵头人的试算，您家{{ each ? '大约出' : '不用出钱' }}</view>
      <OwnSum v-if="each" :fen="roundEstimate(each)" />
      <view class="estimate-caveat"><LineIcon name="info" />{{ ESTIMATE_CAVEAT }}</view>
      <view v-if="each && lead.estimate?.subsidy_fen" class="small">已减掉补贴，但补贴可能要各家先垫</view>
    </view>
    <OrganiserRow :lead="lead" />
  </view>
</template>
<style>
.paper.organiser-card {
  margin-top: 8px;
  padding: 0 16px;
}
.organiser-estimate {
  padding: 12px 0 10px;
}
.estimate-caveat {
  color: #7a4d08;
  font-weight: 600;
}
</style>
