<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { yuan } from '../words'
import type { Share } from './terms'

// What a proposed joining, or its cancellation, does to each home's share.
const props = defineProps<{ shares: Share[]; joining: Schema['LiftJoiningBody'] }>()
const describe = (share?: Share) => (share?.joins ? yuan(share.share_fen) : '不参加')
const rows = computed(() =>
  props.joining.shares
    .map((share) => ({
      label: share.label,
      before: describe(props.shares.find((s) => s.property_id === share.property_id)),
      after: describe(share),
    }))
    .filter((row) => row.before !== row.after),
)
</script>

<template>
  <tr v-for="row in rows" :key="row.label">
    <td>{{ row.label }} 协议出资（元）</td>
    <td>{{ row.before }}</td>
    <td>{{ row.after }}</td>
  </tr>
  <tr v-if="joining.judgment">
    <td>判决（请核对原件）</td>
    <td />
    <td>{{ joining.judgment }}</td>
  </tr>
</template>
