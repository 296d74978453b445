<script setup lang="ts">
import { useRoute, useRouter } from 'vue-router'
import type { Schema } from '../api/client'
import BigFigure from '../parts/BigFigure.vue'
import { CODES } from '../words'

// The counts of the weekly table. Each filters the board, in the place of a stage.
defineProps<{ summary: Schema['ReportingBoardSummary'] }>()
const route = useRoute()
const router = useRouter()

function filterBy(consent?: string): void {
  const { area, zone } = route.query
  void router.replace({ query: { area, zone, consent } })
}
</script>

<template>
  <div class="card counts" role="group" aria-label="按居民意见筛选">
    <button :aria-pressed="!route.query.consent" @click="filterBy()">
      共 <BigFigure :value="summary.estates" unit="个小区" />
    </button>
    <button
      v-for="(words, state) in CODES.consent_state"
      :key="state"
      :aria-pressed="route.query.consent === state"
      @click="filterBy(route.query.consent === state ? undefined : String(state))"
    >
      {{ words }} <BigFigure :value="summary.consent_states[state] ?? 0" unit="个" />
    </button>
  </div>
</template>

<style scoped>
.card.counts {
  display: flex;
  flex: 3 1 440px;
  min-width: 0;
  margin: 0;
  padding: 6px;
}
button {
  flex: 1 1 auto;
  padding: 6px 2px;
  border: 0;
  background: none;
}
button:hover,
[aria-pressed='true'] {
  background: var(--brand-soft);
}
[aria-pressed='true'] {
  color: var(--brand-deep);
  font-weight: 600;
}
.big-figure {
  display: block;
  font-weight: 400;
}
@media screen and (max-width: 600px) {
  button {
    font-size: 13px;
  }
  .big-figure :deep(b) {
    font-size: 20px;
  }
}
</style>
