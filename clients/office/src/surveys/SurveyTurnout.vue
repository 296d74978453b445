<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import BarLine from '../parts/BarLine.vue'
import type { PlanHome } from '../parts/doorRows'
import TurnoutCard from '../steps/TurnoutCard.vue'
import ChannelCounts from '../waiting/ChannelCounts.vue'
import WaitingNote from '../waiting/WaitingNote.vue'
import { count } from '../words'
import {
  countChannels,
  countUnlisted,
  sayPapersAndPhones,
  takesPapers,
  type Door,
  type Results,
  type Survey,
} from './survey'

// Who has answered. Whoever reads no results sees the doors that she looks after.
const props = defineProps<{ survey: Survey; results?: Results; doors?: Door[]; homeId?: string }>()
defineEmits<{ pick: [door: Door] }>()
const chosen = ref<string>()
watch(
  () => props.homeId,
  (id) => (chosen.value = props.doors?.find((door) => door.property_id === id)?.building ?? chosen.value),
)

const figure = computed((): { value: number; whole?: number; unit: string } | undefined => {
  const { survey, results, doors } = props
  if (survey.anonymous) return results && { value: results.responses, unit: '份答卷' }
  if (survey.unit === 'person') return results && { value: results.responses, unit: '人已作答' }
  if (results) return { value: results.responses, whole: results.base, unit: '户已作答' }
  return doors && { value: doors.filter((door) => door.answered).length, whole: doors.length, unit: '户已作答' }
})
const left = computed(() => (figure.value?.whole ? figure.value.whole - figure.value.value : 0))

function stateOf(door: Door): PlanHome['state'] {
  if (door.answered) return 'took_part'
  if (door.visit === 'nobody_home') return 'nobody_home'
  return door.visit ? 'visited' : 'none'
}

const distinct = <T,>(values: T[]): T[] => [...new Set(values)]

function listFloors(doors: Door[]) {
  const homes = doors.map((door) => ({ ...door, state: stateOf(door) }))
  return distinct(homes.map((home) => home.floor)).map((floor) => ({
    floor: floor ?? null,
    homes: homes.filter((home) => home.floor === floor),
  }))
}

const plan = computed(() => {
  if (!props.doors?.length || props.survey.unit === 'person') return undefined
  const buildings = distinct(props.doors.map((door) => door.building))
  const building = chosen.value ?? buildings[0]!
  const doors = props.doors.filter((door) => door.building === building)
  const units = distinct(doors.map((door) => door.unit)).map((unit) => ({
    unit,
    floors: listFloors(doors.filter((door) => door.unit === unit)),
  }))
  return { buildings, building, units }
})
</script>

<template>
  <TurnoutCard
    verb="作答"
    icon="clipboard-list"
    :figure="figure"
    :period="{ ...survey, closes_at: survey.closed_at ?? survey.closes_at }"
    :plan="plan"
    :is-picked="(home) => home.property_id === homeId"
    @pick="$emit('pick', $event)"
    @building="chosen = $event"
  >
    <template v-if="takesPapers(survey) && !survey.anonymous" #link>
      <RouterLink :to="`/surveys/${survey.id}/doors`">{{
        left ? `未作答的 ${count(left)} 户` : '逐户走访'
      }}</RouterLink>
    </template>
    <BarLine
      v-if="figure?.whole"
      class="bar"
      size="thick"
      :whole="figure.whole"
      :parts="[{ value: figure.value, look: 'half' }]"
    />
    <template v-if="survey.anonymous">
      <p v-if="results" class="soft">{{ sayPapersAndPhones(survey, results) }}</p>
      <p class="hint">匿名问卷看不到哪些户答过。没有答的住户，手机首页上一直有提醒。</p>
    </template>
    <p v-else><ChannelCounts :id="survey.id" of="survey" v-bind="countChannels(survey, results)" /></p>
    <WaitingNote :id="survey.id" of="survey" :waiting="countUnlisted(survey)" />
  </TurnoutCard>
</template>

<style scoped>
.bar {
  margin: 8px 0;
}
</style>
