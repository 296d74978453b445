<script setup lang="ts" generic="Home extends PlanHome">
import { computed } from 'vue'
import { arrangeDoors, listDoors, type PlanHome, type PlanUnit } from './doorRows'

// A building as one sees it from the yard, its top floor first. It shows who
// took part and what is known of a door, never a choice.
const props = defineProps<{ building: string; units: PlanUnit<Home>[]; brief?: boolean; verb?: string }>()
const deed = props.verb ?? '参与'
const picked = defineModel<Home>()

const LOOKS: Record<PlanHome['state'], [string, string]> = {
  took_part: ['part', '已' + deed], unconfirmed: ['check', '已录入，未计入'], visited: ['met', '去过'],
  nobody_home: ['away', '没人在家'], delivered: ['given', '已送达'], none: ['', '未接触'],
}

// A brief legend names only the looks that occur.
const legend = computed((): [string, string][] => {
  if (!props.brief) return Object.values(LOOKS)
  const states = props.units.flatMap((unit) => unit.floors.flatMap((floor) => floor.homes.map((home) => home.state)))
  const others = [...new Set(states)].filter((state) => state !== 'took_part' && state !== 'none')
  return [LOOKS.took_part, ...others.map((state) => LOOKS[state]), ['', '未' + deed]]
})
const stairwells = computed(() => arrangeDoors(props.units.map((unit) => listDoors(props.building, unit))))
</script>

<template>
  <div class="doors">
    <section v-for="(unit, i) in units" :key="unit.unit" class="stair" :aria-label="unit.unit">
      <header>{{ (brief ? building : '') + unit.unit || '不分单元' }}</header>
      <div v-for="(row, n) in stairwells[i]" :key="n" class="floor">
        <small v-if="i === 0 && !brief">{{ row.floor }}</small>
        <button
          v-for="{ home, room } in row.homes" :key="home.property_id" class="door"
          :class="[LOOKS[home.state][0], { pick: picked?.property_id === home.property_id }]"
          :aria-pressed="picked?.property_id === home.property_id" :aria-label="`${home.label}，${LOOKS[home.state][1]}`"
          @click="picked = home"
        >
          {{ room }}
        </button>
      </div>
    </section>
  </div>
  <p class="legend">
    <span v-for="look in legend" :key="look[1]"><i class="door" :class="look[0]" />{{ look[1] }}</span>
    <slot />
  </p>
</template>

<style scoped>
.doors { flex-wrap: wrap; overflow-x: auto; padding: 4px; }
.door { padding: 0; line-height: 1; }
.floor .door { width: auto; min-width: 46px; padding: 0 2px; }
.floor { min-height: 30px; }
.floor small { color: var(--ink-2); }
.legend > span { display: flex; align-items: center; gap: 6px; margin-right: 12px; }
@media screen and (max-width: 600px) {
  .floor { flex-wrap: wrap; }
  .floor .door { height: 38px; }
}
</style>
