<script setup lang="ts">
// The money of an estate's renewal, and what its collections ask of one's home.
import { computed } from 'vue'
import { call } from '../../api/call'
import FundsReport from '../../parts/FundsReport.vue'
import ListRow from '../../parts/ListRow.vue'
import Opening from '../../parts/Opening.vue'
import { go } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useHousehold } from '../../use/household'
import { useQuery } from '../../use/query'
import { dated } from '../../words/dates'
import { nameLedger } from '../../words/funds'
import { sayStale } from '../../words/stale'

const { id, home, overview, readParams, show: showHome } = useHousehold('estate_id')
const { data, at, failed, show } = useQuery(
  () => 'funds.' + id.value,
  () => call('get', '/api/v1/estates/{id}/funds', { path: { id: id.value } }),
)
const asked = computed(() => overview.value?.collections?.filter((c) => c.estate_id === id.value))
const open = () => Promise.all([show(), showHome()])

onPageLoad((params) => {
  readParams(params)
  open()
})
</script>
<template>
  <FundsReport
    v-if="data"
    title="改造的钱"
    :who="`${home?.estate ?? '小区改造'}，算到${dated(at)}`"
    :ledger="nameLedger(data)"
    :funds="data"
    :strip="sayStale(failed, at)"
    :telephone="home?.telephone"
  >
    <view v-if="asked?.length" class="paper list">
      <ListRow
        v-for="c in asked"
        :key="c.collection_id + c.property_id"
        :head="'筹资：' + c.title"
        :line="c.label"
        @open="go('renewal/collection', { id: c.collection_id, home: c.property_id })"
      />
    </view>
  </FundsReport>
  <Opening v-else title="改造的钱" :failed="failed" @again="open" />
</template>
