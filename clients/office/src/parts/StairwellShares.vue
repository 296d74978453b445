<script setup lang="ts">
import { computed } from 'vue'
import { count, yuan } from '../words'

// A stairwell as a chart: what each home pays, left and right of the shaft, on
// one scale for all variants; filled where the home has signed.
interface Home { property_id: string; label: string; floor: number; share_fen: number; signed?: boolean }
const props = defineProps<{ homes: Home[]; most: number; plain?: boolean }>()
const WIDEST = 80 // pixels

const floors = computed(() => {
  const byFloor = new Map<number, Home[]>()
  for (const home of props.homes) byFloor.set(home.floor, [...(byFloor.get(home.floor) ?? []), home])
  return [...byFloor].sort(([a], [b]) => b - a).map(([floor, homes]) => {
    const sorted = [...homes].sort((a, b) => (a.label < b.label ? -1 : 1))
    const half = Math.ceil(sorted.length / 2)
    return { floor, sides: [sorted.slice(0, half), sorted.slice(half)] }
  })
})
const width = (home: Home) => ({ width: (WIDEST * home.share_fen) / (props.most || 1) + 'px' })
</script>

<template>
  <div class="well">
    <template v-for="f in floors" :key="f.floor">
      <template v-for="(side, s) in f.sides" :key="s">
        <b v-if="s === 1">{{ f.floor }}</b>
        <div :class="{ left: s === 0 }">
          <span v-for="home in side" :key="home.property_id" :class="{ on: home.signed && !plain, plain }" :title="home.label">
            <template v-if="home.share_fen"><i :style="width(home)" />{{ home.share_fen % 100 ? yuan(home.share_fen) : count(home.share_fen / 100) }}</template><template v-else>不出</template>
          </span>
        </div>
      </template>
    </template>
  </div>
</template>

<style scoped>
.well { display: grid; grid-template-columns: 1fr 30px 1fr; row-gap: 4px; }
b { text-align: center; font-weight: 400; color: var(--ink-2); font-size: 12px; line-height: 28px; border: solid var(--ink-3); border-width: 0 1px; margin-bottom: -4px; }
div > div { display: flex; flex-wrap: wrap; gap: 2px 6px; min-height: 28px; font-size: 13px; color: var(--ink-2); }
.left { flex-direction: row-reverse; }
span { display: flex; align-items: center; gap: 6px; padding: 0 4px; }
.left span { flex-direction: row-reverse; }
i { height: 28px; background: var(--surface); border: 1.5px solid var(--none); border-radius: 3px; }
.on i { background: var(--brand); border-color: var(--brand); }
.on { color: var(--ink); }
.plain i { background: #c9d1d7; border-color: #c9d1d7; }
</style>
