<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import BarLine, { type Look } from '../parts/BarLine.vue'
import { count } from '../words'
import FigureLink from './FigureLink.vue'

// A row's consent: its figure with its own base, its outcome, its bar and its source. home is the row's page.
type Bar = Schema['ReportingConsentBar']
const props = defineProps<{ bar: Bar; buildings?: Bar[]; home: string }>()

const link = computed((): { to: string; right: string } => {
  const { source, target_id: id } = props.bar
  if (source === 'vote') return { to: '/motions/' + id, right: 'tally.read' }
  return source === 'survey'
    ? { to: '/surveys/' + id, right: 'surveys.read' }
    : { to: props.home, right: 'registry.read' }
})

const figure = computed(() => {
  const { agree, participating, roll = 0, unit } = props.bar
  if (props.buildings) {
    const passed = props.buildings.filter(({ outcome }) => outcome === 'passed')
    return { label: '通过', value: passed.length, whole: props.buildings.length, unit: '栋' }
  }
  if (participating === undefined) return undefined
  return { label: agree === undefined ? '参与' : '同意', value: agree ?? participating, whole: roll, unit }
})

const note = computed((): string => {
  const { lacks, state_words: state, detail } = props.bar
  return [lacks && state, detail].filter(Boolean).join('，')
})

const describeBuilding = ({ label, agree, roll, unit, state_words: state }: Bar): string =>
  agree === undefined ? `${label} ${state}` : `${label} ${state}，同意 ${agree}/${roll} ${unit}`

const partsOf = ({ agree = 0, participating = 0 }: Bar): { value: number; look?: Look }[] => [
  { value: agree },
  { value: participating - agree, look: 'half' },
]
</script>

<template>
  <div class="consent-bar">
    <FigureLink v-if="figure" v-bind="link" class="counted">
      <small>{{ figure.label }}</small> <b>{{ count(figure.value) }}/{{ count(figure.whole) }}</b>
      <small>{{ ' ' + figure.unit }}</small>
    </FigureLink>
    <small v-else>—</small>
    <b :class="{ amber: bar.lacks, passed: bar.outcome === 'passed' }">{{ bar.lacks ?? bar.state_words }}</b>
    <div class="bars" :class="{ hatched: bar.source === 'outside' }">
      <BarLine
        v-for="b in buildings ?? (figure ? [bar] : [])"
        :key="b.label"
        :title="buildings && describeBuilding(b)"
        :whole="b.roll ?? 0"
        :parts="partsOf(b)"
        :line="b.quorum_bp && b.quorum_bp / 100"
      />
    </div>
    <p>
      <FigureLink v-bind="link" class="tag none">{{ bar.label }}</FigureLink> <small>{{ note }}</small>
    </p>
  </div>
</template>

<style scoped>
.consent-bar {
  display: grid;
  grid-template-columns: minmax(116px, max-content) minmax(0, 1fr);
  align-items: center;
  column-gap: 14px;
}
.consent-bar b {
  font-size: 15px;
  font-weight: 600;
}
.counted {
  color: var(--ink);
  white-space: nowrap;
}
.tag {
  margin: 0;
}
small {
  color: var(--ink-2);
  font-size: 13px;
}
.passed {
  color: var(--brand);
}
.bars {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(10px, 1fr));
  gap: 3px;
  width: 108px;
}
.bars :deep(.g) {
  min-width: 0;
  height: 8px;
}
.hatched :deep(i:first-child) {
  background: repeating-linear-gradient(135deg, var(--brand) 0 4px, #4d948e 4px 7px);
}
</style>
