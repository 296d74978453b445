<script setup lang="ts">
// Says which entries of a page's matter are denied or struck; nothing where there are none.
import { computed } from 'vue'
import { call } from '../api/call'
import { go } from '../platform/navigate'
import { useQuery } from '../use/query'
import { sayDenied, type Entry } from '../words/entries'

const props = defineProps<{
  of?: string // a vote, a lift plan or a pledge; without it, all that has a sum
  home?: string
}>()
defineOptions({ options: { virtualHost: true } })

const { data, show } = useQuery(
  () => 'denied',
  () => call('get', '/api/v1/me/entries', { query: { denied: true } }),
)
show()

function isShown(entry: Entry): boolean {
  if (entry.status === 'stands' || (props.home && props.home !== entry.property_id)) return false
  return props.of ? [entry.motion_id, entry.lift_plan_id, entry.pledge_id].includes(props.of) : !!entry.amount_fen
}
const entries = computed(() => data.value?.items.filter(isShown) ?? [])
</script>
<template>
  <view v-if="entries.length" class="denied-notes">
    <view v-for="entry in entries" :key="entry.id" class="paper warning">
      <view class="strong">{{ sayDenied(entry).head }}</view>
      <view>{{ sayDenied(entry).line }}</view>
      <button class="more" @click="go('doubts/entered', { id: entry.id })">看核实的情况 ›</button>
    </view>
  </view>
</template>
<style>
.denied-notes {
  margin-bottom: 16px;
}
</style>
