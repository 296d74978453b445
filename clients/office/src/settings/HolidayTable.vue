<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'

// Each holiday with its days off and the weekend days that are worked for it.
const props = defineProps<{ days: Schema['StaffHolidayBody'][] }>()
const day = (date: string) => `${Number(date.slice(5, 7))}月${Number(date.slice(8))}日`
const spanOf = (days: string[]) => (days.length > 1 ? `${day(days[0]!)}至${day(days[days.length - 1]!)}` : days.map((one) => day(one)).join(''))
const spans = computed(() => {
  const byName = new Map<string, { off: string[]; worked: string[] }>()
  for (const h of props.days) {
    const span = byName.get(h.name) ?? { off: [], worked: [] }
    ;(h.isOffDay ? span.off : span.worked).push(h.date)
    byName.set(h.name, span)
  }
  return [...byName]
})
</script>

<template>
  <table class="t tight">
    <tbody>
      <tr v-for="[name, { off, worked }] in spans" :key="name"><td>{{ name }}</td><td>{{ spanOf(off) }}</td><td class="soft">{{ worked.length ? worked.map(day).join('、') + '上班' : '' }}</td></tr>
    </tbody>
  </table>
</template>
