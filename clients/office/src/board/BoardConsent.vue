<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import BarLine, { type Look } from '../parts/BarLine.vue'
import BigFigure from '../parts/BigFigure.vue'
import FigureLink from './FigureLink.vue'

// A row's consent: its source, its figure with its own base, and its bar. home is the row's page.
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
  const { agree, participating, roll } = props.bar
  if (props.buildings) {
    const passed = props.buildings.filter(({ outcome }) => outcome === 'passed')
    return { label: '通过', value: passed.length, whole: props.buildings.length, unit: '栋' }
  }
  if (participating === undefined) return undefined
  return { label: agree === undefined ? '参与' : '同意', value: agree ?? participating, whole: roll, unit: '户' }
})

const partsOf = ({ agree = 0, participating = 0 }: Bar): { value: number; look?: Look }[] => [
  { value: agree },
  { value: participating - agree, look: 'half' },
]
</script>

<template>
  <div class="consent-bar">
    <FigureLink v-bind="link" class="source">
      <span class="tag none">{{ bar.label }}</span>
      <BigFigure v-if="figure" v-bind="figure" size="small" />
    </FigureLink>
    <div v-if="buildings" class="buildings">
      <div v-for="b in buildings" :key="b.label">
        <BarLine :whole="b.roll ?? 0" :parts="partsOf(b)" />
        <small>
          {{ b.label }} {{ b.agree === undefined ? '' : `${b.agree}/${b.roll}` }}
          {{ b.outcome === 'passed' ? '' : b.state_words }}
        </small>
      </div>
    </div>
    <div v-else>
      <BarLine
        v-if="figure"
        :class="{ hatched: bar.source === 'outside' }"
        :whole="bar.roll!"
        :parts="partsOf(bar)"
        :line="bar.quorum_bp && bar.quorum_bp / 100"
      />
      <small>
        <strong :class="{ amber: bar.lacks, passed: bar.outcome === 'passed' }"
          >{{ bar.state_words }}{{ bar.lacks && '，' + bar.lacks }}</strong
        >
        {{ bar.detail && '· ' + bar.detail }}
      </small>
    </div>
  </div>
</template>

<style scoped>
.consent-bar {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 8px;
}
.consent-bar > div {
  flex: 1 1 220px;
  padding-top: 5px;
}
.source {
  display: grid;
  grid-template-columns: 70px auto;
  align-items: center;
  justify-items: start;
  min-width: 190px;
}
.tag {
  margin: 0;
}
small {
  display: block;
  margin-top: 4px;
  color: var(--ink-2);
  font-size: 12px;
}
.passed {
  color: var(--brand);
}
.buildings {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(66px, 1fr));
  gap: 5px;
}
.hatched :deep(i:first-child) {
  background: repeating-linear-gradient(135deg, var(--brand) 0 4px, #4d948e 4px 7px);
}
</style>
