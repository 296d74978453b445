<script setup lang="ts">
// The one question before the vote: whether she wants a lift or, once there is a plan, would pay her share.
import { computed, ref } from 'vue'
import Opening from '../../parts/Opening.vue'
import { onPageLoad } from '../../platform/params'
import { useHousehold } from '../../use/household'
import { findLeadingPlan } from '../../words/todo'
import ShareQuestion from './ShareQuestion.vue'
import WishQuestion from './WishQuestion.vue'

// The page's `id` names a stairwell or a plan.
const { id, home, otherHomes, overview, readParams, failed, show } = useHousehold('unit_id')
const homeId = ref<string>()
const planId = computed(() => (home.value ? findLeadingPlan(home.value)?.id : overview.value && id.value))

onPageLoad((params) => {
  homeId.value = params.home
  readParams(params)
  show()
})
</script>
<template>
  <ShareQuestion v-if="planId" :key="planId" :plan-id="planId" :home-id="homeId" />
  <WishQuestion v-else-if="home" :home="home" :other-homes="otherHomes" />
  <Opening v-else title="加装电梯" :failed="failed" @again="show" />
</template>
