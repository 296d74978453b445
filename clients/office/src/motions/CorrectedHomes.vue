<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schema } from '../api/client'
import { area } from '../words'

// What a roll correction changes, one home a line.
type Change = Schema['StaffHomeChangeBody']
const props = defineProps<{ changes: Change[] }>()

const FIRST_LINES = 10
const showsAll = ref(false)
const shown = computed((): Change[] => (showsAll.value ? props.changes : props.changes.slice(0, FIRST_LINES)))

const formatArea = (m2: number | null): string => (m2 === null ? '面积不明' : area(m2) + ' ㎡')
const formatOwners = (names: string): string => names || '产权人不明'

function describe(change: Change, kind: Change['kinds'][number]): string {
  switch (kind) {
    case 'add':
      return `补入名册（${formatOwners(change.owners_after_masked)}，${formatArea(change.area_after_m2)}）`
    case 'remove':
      return `移出名册（${formatOwners(change.owners_before_masked)}，${formatArea(change.area_before_m2)}）`
    case 'area':
      return change.area_before_m2 === change.area_after_m2
        ? ''
        : `${formatArea(change.area_before_m2)} → ${formatArea(change.area_after_m2)}`
    case 'owners':
      return `${formatOwners(change.owners_before_masked)} → ${formatOwners(change.owners_after_masked)}`
    default:
      return change.counted_with.length && !change.counts_with.length ? '改为单独计算' : ''
  }
}

function describeHome(change: Change): string {
  const phrases = change.kinds.map((kind) => describe(change, kind))
  if (change.counts_with.length) phrases.push(`与${change.counts_with.join('、')}合计一人`)
  return phrases.filter(Boolean).join('，') || '按现在的登记更新，人数和面积不变'
}
</script>

<template>
  <p v-for="change in shown" :key="change.property_id">
    <RouterLink :to="'/homes/' + change.property_id">
      <b>{{ change.label }}</b>
    </RouterLink>
    {{ describeHome(change) }}
  </p>
  <p v-if="shown.length < changes.length">
    <button class="link" @click="showsAll = true">看全部 {{ changes.length }} 户</button>
  </p>
</template>
