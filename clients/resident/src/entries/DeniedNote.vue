<script setup lang="ts">
// Loads the denied entries of a matter, for a page whose own answer lacks them.
import { computed } from 'vue'
import { call } from '../api/call'
import { useQuery } from '../use/query'
import type { Entry } from '../words/entries'
import DeniedList from './DeniedList.vue'

const props = defineProps<{
  of?: string // a vote, a lift plan or a pledge; without it, all that has a sum
}>()
defineOptions({ options: { virtualHost: true } })

const { data, show } = useQuery(
  () => 'denied',
  () => call('get', '/api/v1/me/entries', { query: { denied: true } }),
)
show()

function isShown(entry: Entry): boolean {
  return props.of ? [entry.motion_id, entry.lift_plan_id, entry.pledge_id].includes(props.of) : !!entry.amount_fen
}
const entries = computed(() => data.value?.items.filter(isShown) ?? [])
</script>
<template>
  <DeniedList :denied="entries" />
</template>
