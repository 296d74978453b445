<script setup lang="ts">
import { computed } from 'vue'
import type { Estate } from '../batch/batch'
import DateField from '../parts/DateField.vue'
import { comparePlaces } from '../polls/poll'
import { dateOf } from '../words'
import { findDays, type DaysByEstate, type FinishedDays } from './finished'

// The days of acceptance and handover of each estate. Unless they are required, an estate has both or neither.
const props = defineProps<{ estates: Estate[]; required?: boolean }>()
const days = defineModel<DaysByEstate>({ required: true })
const sorted = computed((): Estate[] => [...props.estates].sort((a, b) => comparePlaces(a.name, b.name)))

const daysOf = (id: string): FinishedDays => days.value[id] ?? { accepted_on: '', handed_over_on: '' }

function setDays(id: string, typed: Partial<FinishedDays>): void {
  days.value = { ...days.value, [id]: { ...daysOf(id), ...typed } }
}

const firstDays = computed(() => findDays(days.value, sorted.value[0]!.estate_id))
const blank = computed((): string[] =>
  sorted.value.map(({ estate_id }) => estate_id).filter((id) => !daysOf(id).accepted_on && !daysOf(id).handed_over_on),
)
function copyFirst(): void {
  days.value = { ...days.value, ...Object.fromEntries(blank.value.map((id) => [id, firstDays.value])) }
}
</script>

<template>
  <div class="w">
    <table class="t tight">
      <thead>
        <tr>
          <th>小区</th>
          <th>验收日期</th>
          <th>移交日期</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ estate_id: id, name } in sorted" :key="id">
          <td>{{ name }}</td>
          <td>
            <DateField
              :model-value="daysOf(id).accepted_on"
              :label="name + '的验收日期'"
              hide-label
              :required="required || !!daysOf(id).handed_over_on"
              :max="dateOf()"
              @update:model-value="setDays(id, { accepted_on: $event })"
            />
          </td>
          <td>
            <DateField
              :model-value="daysOf(id).handed_over_on"
              :label="name + '的移交日期'"
              hide-label
              :required="required || !!daysOf(id).accepted_on"
              :min="daysOf(id).accepted_on"
              :max="dateOf()"
              @update:model-value="setDays(id, { handed_over_on: $event })"
            />
          </td>
        </tr>
      </tbody>
    </table>
    <button v-if="firstDays && blank.length" type="button" class="link" @click="copyFirst">没填的都同第一行</button>
  </div>
</template>

<style scoped>
.t td,
.t th {
  padding-right: 8px;
  padding-left: 0;
  vertical-align: middle;
}
</style>
