<script setup lang="ts">
import { computed } from 'vue'
import { arrangeDoors } from '../parts/doorRows'
import { STATES, stateOf, type Home } from './collection'

// A building as one sees it from the yard, each door by what it has paid.
const props = defineProps<{ homes: Home[] }>()
const picked = defineModel<string>()
const LOOKS = { paid: 'part', waiting: 'check', partly: 'met', promised: 'away', none: '', exempt: 'given' }
const units = computed(() => [...new Set(props.homes.map((h) => h.unit))])
const stairwells = computed(() => arrangeDoors(units.value.map((unit) => props.homes.filter((h) => h.unit === unit))))
</script>

<template>
  <div class="doors">
    <section v-for="(unit, i) in units" :key="unit" class="stair" :aria-label="unit">
      <header>{{ unit || '不分单元' }}</header>
      <div v-for="(row, n) in stairwells[i]" :key="n" class="floor">
        <small v-if="i === 0">{{ row.floor }}</small>
        <button
          v-for="home in row.homes"
          :key="home.property_id"
          :class="['door', LOOKS[stateOf(home)], { pick: picked === home.property_id }]"
          :aria-pressed="picked === home.property_id"
          :aria-label="`${home.label}，${STATES[stateOf(home)]}`"
          @click="picked = picked === home.property_id ? undefined : home.property_id"
        >
          {{ home.room }}
        </button>
      </div>
    </section>
  </div>
  <p class="legend">
    <template v-for="(words, state) in STATES" :key="state"
      ><i class="door" :class="LOOKS[state]" />{{ words }}</template
    >
  </p>
</template>

<style scoped>
.doors {
  flex-wrap: wrap;
  overflow-x: auto;
  padding: 4px;
}
.door {
  padding: 0;
  line-height: 1;
}
.floor {
  min-height: 30px;
}
.floor small {
  color: var(--ink-2);
}
</style>
