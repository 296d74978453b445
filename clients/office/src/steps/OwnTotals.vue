<script setup lang="ts">
import type { Schema } from '../api/client'
import { describeOwnPapers } from '../polls/poll'

// What the clerk typed herself, to compare with her pile.
defineProps<{ totals?: Schema['OwnTotals'] }>()
</script>

<template>
  <p v-if="totals" class="own-totals">{{ describeOwnPapers(totals) }}</p>
</template>

<style scoped>
.own-totals {
  font-size: 15px;
  font-weight: 600;
}
</style>
