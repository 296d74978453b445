<script lang="ts">
const drawing = import('./chart') // large: it comes with the page, before its figures are there
</script>

<script setup lang="ts">
import { computed, onMounted, onUnmounted, ref } from 'vue'
import type { Schema } from '../api/client'
import { day } from '../words'

const props = defineProps<{ turnout: Schema['StaffTurnoutBody'][]; asOf: string }>()
const DAYS = 30
const chart = ref<HTMLElement>()
let stop = () => {}

const days = computed(() => {
  const heads = new Map(props.turnout.map((t) => [t.day, t.heads]))
  return Array.from({ length: DAYS }, (_, i) => {
    const date = new Date(new Date(props.asOf.slice(0, 10) + 'T00:00:00Z').getTime() - (DAYS - 1 - i) * 86_400_000).toISOString().slice(0, 10)
    return { words: day(date + 'T12:00:00+08:00'), heads: heads.get(date) ?? 0 }
  })
})
const most = computed(() => Math.max(...days.value.map((d) => d.heads)))

onMounted(async () => {
  const { drawBars } = await drawing
  if (chart.value) stop = drawBars(chart.value, days.value.map((d) => d.words), days.value.map((d) => d.heads))
})
onUnmounted(() => stop())
</script>

<template>
  <section class="card">
    <h2>每天参与的户次 <small>近 {{ DAYS }} 天，最多一天 {{ most }} 户次</small></h2>
    <div ref="chart" class="chart" role="img" :aria-label="`近 ${DAYS} 天每天参与的户次，最多一天 ${most} 户次`" />
  </section>
</template>

<style scoped>
.chart { height: 110px; }
</style>
