<script setup lang="ts">
import { computed } from 'vue'
import { count, yuan } from '../words'
import { groupByFloor, type Placed } from './floors'

// A stairwell as a chart: what each home pays, left and right of the shaft.
interface Home extends Placed { property_id: string; label: string; share_fen: number }
const props = defineProps<{ homes: Home[] }>()
const WIDEST = 80 // pixels

const floors = computed(() =>
  groupByFloor(props.homes).map(({ name, homes }) => {
    const half = Math.ceil(homes.length / 2)
    return { name, sides: [homes.slice(0, half), homes.slice(half)] }
  }),
)
const most = computed(() => Math.max(1, ...props.homes.map((home) => home.share_fen)))
const width = (home: Home) => ({ width: (WIDEST * home.share_fen) / most.value + 'px' })
</script>

<template>
  <div class="well">
    <template v-for="f in floors" :key="f.name">
      <template v-for="(side, s) in f.sides" :key="s">
        <b v-if="s === 1">{{ f.name }}</b>
        <div :class="{ left: s === 0 }">
          <span v-for="home in side" :key="home.property_id" :title="home.label">
            <template v-if="home.share_fen"><i :style="width(home)" />{{ home.share_fen % 100 ? yuan(home.share_fen) : count(home.share_fen / 100) }}</template><template v-else>不出</template>
          </span>
        </div>
      </template>
    </template>
  </div>
</template>

<style scoped>
.well { display: grid; grid-template-columns: 1fr auto 1fr; row-gap: 4px; }
b { padding: 0 6px; text-align: center; font-weight: 400; color: var(--ink-2); font-size: 12px; line-height: 28px; border: solid var(--ink-3); border-width: 0 1px; margin-bottom: -4px; }
div > div { display: flex; flex-wrap: wrap; gap: 2px 6px; min-height: 28px; font-size: 13px; color: var(--ink-2); }
.left { flex-direction: row-reverse; }
span { display: flex; align-items: center; gap: 6px; padding: 0 4px; }
.left span { flex-direction: row-reverse; }
i { height: 28px; background: #c9d1d7; border-radius: 3px; }
</style>
