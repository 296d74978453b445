<script setup lang="ts">
import { daysLeft } from '../words'

// The stages of an estate or a lift. now: the index of the present one, -1 before the first, their number after the
// last. since: the day on which it began. notes: a few words beside a stage, by its index, in the place of its tick.
// lacking: the indexes of the stages that still lack something.
const props = defineProps<{
  stages: string[]
  now: number
  lacking: number[]
  since?: string | null
  notes?: Record<number, string>
}>()

function describe(index: number): string {
  if (index < props.now && props.lacking.includes(index)) return '· 待补'
  const note = props.notes?.[index]
  if (note) return note
  if (index < props.now) return '✓'
  const days = index === props.now && props.since ? -daysLeft(props.since) : 0
  return days > 0 ? `· 已 ${days} 天` : ''
}
</script>

<template>
  <ol class="steps" aria-label="阶段">
    <li
      v-for="(words, i) in stages"
      :key="words"
      :class="{ done: i < now, now: i === now }"
      :aria-current="i === now ? 'step' : undefined"
    >
      {{ words }} {{ describe(i) }}
    </li>
  </ol>
</template>
