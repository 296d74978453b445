<script setup lang="ts">
import { useRoute, useRouter } from 'vue-router'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'

// Leads from the address of a lift's money, which names only the plan, to the lift's page.
const props = defineProps<{ id: string; part?: string }>()
const router = useRouter()
const { path, query } = useRoute()
const { failed, refresh } = useQuery(async () => {
  const plan = await want(api.GET('/api/v1/staff/lift-plans/{id}', { params: { path: { id: props.id } } }))
  if (router.currentRoute.value.path !== path) return
  await router.replace({
    path: '/lifts/' + plan.unit_id,
    query: { do: props.part || 'entries', ...query, plan: props.id },
  })
})
</script>

<template>
  <LoadState :data="undefined" :failed="failed" thing="这个电梯方案" @again="refresh" />
</template>
