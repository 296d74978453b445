<script setup lang="ts">
// Says which of some denied entries wait for the street or are struck; nothing where there are none.
import { computed } from 'vue'
import { go } from '../platform/navigate'
import { sayDenied, type Entry } from '../words/entries'

const props = defineProps<{ denied?: Entry[] | null }>()
defineOptions({ options: { virtualHost: true } })
const entries = computed(
  () => props.denied?.filter((entry) => entry.status === 'open' || entry.status === 'struck') ?? [],
)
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
