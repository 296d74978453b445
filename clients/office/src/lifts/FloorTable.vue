<script setup lang="ts">
import { computed } from 'vue'
import HundredthsInput from '../parts/HundredthsInput.vue'
import { sumOf, type Sharing } from './terms'

// Each floor's coefficient, or its percentage of the whole. A coefficient of a floor that a stairwell lacks has no
// effect, so `ofStairwell` hides it; a percentage of such a floor must be given to another.
const props = defineProps<{ floors: number[]; ofStairwell?: boolean }>()
const sharing = defineModel<Sharing>({ required: true })
const field = computed(() => (sharing.value.mode === 'percent_by_floor' ? 'percent_bp' : 'coefficients'))
const table = computed(() => (sharing.value[field.value] ?? {}) as Record<string, number>)
const named = Object.keys(table.value).map(Number) // they stay while their field is empty
const shown = computed(() => {
  const hidesOthers = props.ofStairwell && field.value === 'coefficients'
  const others = hidesOthers ? [] : [...named, ...Object.keys(table.value).map(Number)]
  return [...new Set([...props.floors, ...others])].sort((a, b) => a - b)
})

function set(floor: number, value?: number) {
  const entries = Object.entries({ ...table.value, [floor]: value }).filter(([, given]) => given !== undefined)
  sharing.value = { mode: sharing.value.mode, [field.value]: Object.fromEntries(entries) }
}
</script>

<template>
  <div class="w floors">
    <label v-for="floor in shown" :key="floor">
      {{ floor }} 层{{ field === 'percent_bp' ? '比例（%）' : '系数' }}
      <HundredthsInput
        :model-value="table[floor]"
        :unit="field === 'percent_bp' ? '%' : ''"
        @update:model-value="set(floor, $event)"
      />
    </label>
  </div>
  <p v-if="field === 'percent_bp'" class="hint w">各层合计 {{ sumOf(Object.values(table)) / 100 }}%，应为 100%。</p>
</template>

<style scoped>
.floors {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(96px, 1fr));
  gap: 8px;
}
</style>
