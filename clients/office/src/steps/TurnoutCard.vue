<script setup lang="ts" generic="Home extends PlanHome">
import { computed } from 'vue'
import BigFigure from '../parts/BigFigure.vue'
import DoorPlan from '../parts/DoorPlan.vue'
import type { PlanHome, PlanUnit } from '../parts/doorRows'
import type { IconName } from '../parts/icons'
import LineIcon from '../parts/LineIcon.vue'
import { daysLeft, fullDayAndTime } from '../words'

// Who has taken part in a poll or survey: the number, the time that is left, and one building door by door.
const props = defineProps<{
  verb: string
  icon: IconName
  figure?: { value: number; whole?: number; unit: string }
  period: { status: string; opens_at: string; closes_at: string }
  plan?: { buildings: string[]; building: string; units: PlanUnit<Home>[] }
  isPicked: (home: Home) => boolean
}>()
defineEmits<{ pick: [home: Home]; building: [name: string] }>()
const MOST_LARGE = { across: 4, floors: 7 }

const units = computed(() => props.plan?.units ?? [])
const picked = computed(() =>
  units.value.flatMap((unit) => unit.floors.flatMap((floor) => floor.homes)).find(props.isPicked),
)
const hasRoom = computed((): boolean => {
  const across = units.value.reduce((sum, unit) => sum + Math.max(...unit.floors.map((f) => f.homes.length)), 0)
  return across <= MOST_LARGE.across && units.value.every((unit) => unit.floors.length <= MOST_LARGE.floors)
})
const time = computed((): [string, string] => {
  const { status, opens_at: opensAt, closes_at: closesAt } = props.period
  if (status === 'scheduled') return ['还没开始', fullDayAndTime(opensAt) + ' 开始']
  if (status !== 'open') return ['已截止', fullDayAndTime(closesAt)]
  const days = daysLeft(closesAt)
  return [days > 0 ? `还有 ${days} 天` : '今天截止', fullDayAndTime(closesAt) + ' 截止']
})
</script>

<template>
  <section class="card yard" :aria-label="verb + '情况'">
    <h2><LineIcon :name="icon" />{{ verb }}情况<slot name="link" /></h2>
    <div class="across">
      <BigFigure v-if="figure" size="large" v-bind="figure" />
      <p class="n">
        <b>{{ time[0] }}</b><br /><small class="soft">{{ time[1] }}</small>
      </p>
    </div>
    <slot />
    <template v-if="plan">
      <p v-if="plan.buildings.length > 1" class="pills">
        <button
          v-for="name in plan.buildings"
          :key="name"
          :class="{ on: plan.building === name }"
          :aria-pressed="plan.building === name"
          @click="$emit('building', name)"
        >
          {{ name || '不分楼栋' }}
        </button>
      </p>
      <div class="plan" :class="{ large: hasRoom }">
        <DoorPlan
          brief
          :verb="verb"
          :model-value="picked"
          :building="plan.building"
          :units="units"
          @update:model-value="$emit('pick', $event!)"
        >
          <slot name="legend" />
        </DoorPlan>
      </div>
    </template>
  </section>
</template>

<style scoped>
.yard,
.plan {
  display: flex;
  flex-direction: column;
}
.yard :deep(.across) {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: 0 8px;
}
.pills {
  flex-wrap: wrap;
  margin: 10px 0 0;
}
.plan {
  flex: 1;
  margin-top: 10px;
}
.plan :deep(.doors) {
  margin: auto 0;
}
.large :deep(.doors) {
  justify-content: center;
}
.large :deep(.floor .door) {
  min-width: 72px;
  height: 42px;
  font-size: 15px;
}
@media (max-height: 800px) {
  .large :deep(.floor .door) {
    height: 30px;
  }
}
.plan :deep(.legend) {
  flex-wrap: wrap;
}
</style>
