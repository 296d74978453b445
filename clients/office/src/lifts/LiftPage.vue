<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import LiftVariant from './LiftVariant.vue'
import StairwellPage from './StairwellPage.vue'

// A stairwell's lift: the variant that leads, unless the address names another. Without any, or if the
// owners have asked again since the last withdrawal, the homes' wishes.
const props = defineProps<{ unit: string }>()
const route = useRoute()
const askedPlan = computed(() => route.query.plan)
const read = (id: string) => want(api.GET('/api/v1/staff/lift-plans/{id}/page', { params: { path: { id } } }))
const { data, failed, refresh } = useQuery(async () => {
  const asked = askedPlan.value
  const unit = { unit_id: props.unit }
  const { items: plans } = await want(allPages.GET('/api/v1/staff/lift-plans', { params: { query: unit } }))
  const open = plans.filter((p) => p.status === 'open')
  const chosen = plans.find((p) => p.id === asked) ?? open.find((p) => p.motion_id) ?? open[0] ?? plans.at(-1)
  const wishes = open.length
    ? undefined
    : await want(api.GET('/api/v1/staff/units/{unit_id}/lift-intents', { params: { path: unit } }))
  const isAskedAgain = !!wishes && wishes.request.status !== 'withdrawn'
  if (!chosen || (isAskedAgain && !asked)) return { plans, wishes }
  const page = await read(chosen.id)
  const leading = page.way.leading_plan_id
  return { plans, isAskedAgain, page: asked || leading === chosen.id ? page : await read(leading) }
})
</script>

<template>
  <LoadState :data="data" :failed="failed" thing="这个单元的方案" @again="refresh">
    <p v-if="data?.isAskedAgain" class="told">
      方案撤回以后，业主又提出过装电梯。<RouterLink :to="'/lifts/' + unit"><u>看各户想不想装</u></RouterLink>
    </p>
    <LiftVariant v-if="data?.page" :key="data.page.plan.id" :page="data.page" :plans="data.plans" @changed="refresh" />
    <StairwellPage v-else-if="data?.wishes" :wishes="data.wishes" :withdrawn="data.plans" @changed="refresh" />
  </LoadState>
</template>
