<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import LiftHomes from './LiftHomes.vue'
import LiftVariant from './LiftVariant.vue'

// A stairwell's lift: the variant that leads, unless the address names another. Without any, the homes' answers.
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
  if (!chosen)
    return { intents: await want(api.GET('/api/v1/staff/units/{unit_id}/lift-intents', { params: { path: unit } })) }
  const page = await read(chosen.id)
  const leading = page.way.leading_plan_id
  return { plans, page: asked || leading === chosen.id ? page : await read(leading) }
})
</script>

<template>
  <LoadState :data="data" :failed="failed" thing="这个单元的方案" @again="refresh">
    <LiftVariant v-if="data?.page" :key="data.page.plan.id" :page="data.page" :plans="data.plans" @changed="refresh" />
    <template v-else-if="data?.intents">
      <PageHead
        :title="data.intents.unit + '加装电梯'"
        :estate-id="data.intents.estate_id"
        lead="本单元暂无方案。先看各户想不想装，再测算各户出资。"
      >
        <RouterLink class="button go" :to="'/lifts/new?unit=' + unit">新建方案</RouterLink>
      </PageHead>
      <LiftHomes :homes="data.intents.doors" @changed="refresh" />
    </template>
  </LoadState>
</template>
