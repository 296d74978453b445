<script setup lang="ts">
// The money of a stairwell's lift.
import { call } from '../../api/call'
import FundsReport from '../../parts/FundsReport.vue'
import Opening from '../../parts/Opening.vue'
import { onPageLoad } from '../../platform/params'
import { useLift } from '../../use/lift'
import { useQuery } from '../../use/query'
import { dated } from '../../words/dates'
import { sayStale } from '../../words/stale'

const { id, plan, mine } = useLift()
const { data, at, failed, show } = useQuery(
  () => 'funds.' + id.value,
  () => call('get', '/api/v1/lift-plans/{id}/funds', { path: { id: id.value } }),
)
onPageLoad(show)
</script>
<template>
  <FundsReport
    v-if="data"
    title="电梯的钱"
    :who="`${plan?.unit ?? '加装电梯'}，算到${dated(at)}`"
    ledger="现在的账"
    :funds="data"
    :strip="sayStale(failed, at)"
    :telephone="mine?.telephone"
  />
  <Opening v-else title="电梯的钱" :failed="failed" @again="show" />
</template>
