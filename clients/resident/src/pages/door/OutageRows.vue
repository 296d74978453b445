<script setup lang="ts">
// Outages at a scanned place, each leading to its public text.
import type { Schema } from '../../api/call'
import ListRow from '../../parts/ListRow.vue'
import { go } from '../../platform/navigate'
import { sayHappening } from '../../words/notice'

defineProps<{ outages: Schema['PublicOutage'][] }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <view v-if="outages.length" class="paper list first outages">
    <ListRow
      v-for="outage in outages"
      :key="outage.id"
      icon="megaphone"
      :head="outage.title"
      :line="sayHappening(outage)"
      @open="go('text/index', { notice: outage.id })"
    />
  </view>
</template>
<style>
.outages {
  margin-bottom: 10px;
}
</style>
