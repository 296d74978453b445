<script setup lang="ts">
// Why a vote is on hold (暂缓封存), and what that means for one's own ballot.
import type { Schema } from '../api/call'
import { sayHold } from '../words/hold'

defineProps<{ hold?: Schema['Hold'] | null; open?: boolean }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <view v-if="hold" class="paper warning">{{ sayHold(hold, !!open) }}</view>
</template>
