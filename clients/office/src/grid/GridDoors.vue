<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { arrangeDoors, listDoors } from '../parts/doorRows'
import type { Result } from './kept'

// The doors of one stairwell, for a finger.
type Home = Schema['DoorsHome']
const props = defineProps<{ unit: Schema['DoorsUnit']; noted: Map<string, Result> }>()
const picked = defineModel<Home>()

const LOOKS = { part: '已参与', met: '去过', away: '没人在家', given: '已送达', over: '不用再去', '': '没去过' }
type Look = keyof typeof LOOKS
const VISITS: Record<Result, Look> = { nobody_home: 'away', met: 'met', left_form: 'met', refused: 'over', moved: 'over' }

function lookOf(home: Home): Look {
  if (home.state === 'took_part' || home.state === 'unconfirmed') return 'part'
  const visit = props.noted.get(home.property_id) ?? home.visit
  if (home.delivered && (!visit || visit === 'left_form')) return 'given'
  return visit ? VISITS[visit] : ''
}
const rows = computed(() => arrangeDoors([listDoors(props.unit.building, props.unit)])[0]!)
</script>

<template>
  <div v-for="(row, n) in rows" :key="n" class="floor">
    <small>{{ row.floor }}</small>
    <button
      v-for="{ home, room } in row.homes" :key="home.property_id" class="door" :class="[lookOf(home), { pick: picked?.property_id === home.property_id }]"
      :aria-label="home.label + '，' + LOOKS[lookOf(home)]" :disabled="lookOf(home) === 'part'" @click="picked = home"
    >
      {{ room }}
    </button>
  </div>
  <p class="looks"><span v-for="(words, look) in LOOKS" :key="look"><i class="door" :class="look" />{{ words }}</span></p>
</template>

<style scoped>
.floor { flex-wrap: wrap; gap: 6px; margin-top: 6px; }
.floor small { width: 20px; font-size: 16px; color: var(--ink-2); }
.floor .door { flex: 1 0 48px; height: 50px; font-size: 21px; border-radius: 6px; padding: 0; }
.floor .door.part:disabled { background: var(--brand); border-color: var(--brand); color: #fff; }
.floor .door.away::after { width: 9px; height: 9px; right: 7px; top: 7px; }
.door.over { border-style: dashed; color: var(--ink-2); text-decoration: line-through; }
.looks { display: flex; flex-wrap: wrap; gap: 4px 14px; margin-top: 12px; font-size: 16px; color: var(--ink-2); }
.looks .door { display: inline-block; width: 22px; height: 16px; vertical-align: -2px; margin-right: 5px; }
</style>
