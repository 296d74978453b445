<script setup lang="ts">
// Homes and area, each against the line that the law draws. The server works out the line and the rates.
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { rateWords, ratioWords } from '../motions/ratios'
import { area, count } from '../words'
import BarLine from './BarLine.vue'

const props = defineProps<{
  part: Schema['Count']
  whole: Schema['Count']
  ratio: number[] // [2, 3]
  threshold?: Schema['Threshold']
  rate?: Schema['Rate']
  headsOnly?: boolean
  agreed?: boolean // the part agreed, and is drawn dark; otherwise it took part, and is pale
  lineLead?: string // stands before the line's words, where no heading names the part
  strict?: boolean // the line must be passed
}>()

const MEASURES = [
  { key: 'heads', rateKey: 'heads_bp', name: '户数', unit: '户', format: count },
  { key: 'area_m2', rateKey: 'area_bp', name: '面积', unit: '㎡', format: area },
] as const

const rows = computed(() =>
  MEASURES.slice(0, props.headsOnly ? 1 : 2).map((measure) => ({
    ...measure,
    part: props.part[measure.key],
    whole: props.whole[measure.key],
    missing: props.threshold?.lacking[measure.key],
  })),
)
const line = computed(() => (100 * props.ratio[0]!) / props.ratio[1]!)
const lineWords = computed(() => {
  const words = (props.lineLead ?? '') + (props.strict ? '超过' : '') + ratioWords(props.ratio)
  return props.threshold?.lacking.heads ? `${words}，即 ${count(props.threshold.least.heads)} 户` : words
})
</script>

<template>
  <div class="consent-meter">
    <template v-for="(row, i) in rows" :key="row.key">
      <span>{{ row.name }}</span>
      <BarLine
        size="thick"
        :whole="row.whole"
        :parts="[{ value: row.part, look: agreed ? 'full' : 'half' }]"
        :line="line"
        :line-words="i ? undefined : lineWords"
      />
      <p>
        <span>
          <b v-if="rate">{{ rateWords(rate[row.rateKey]) }}</b>
          {{ row.format(row.part) }} / {{ row.format(row.whole) }} {{ row.unit }}
        </span>
        <span v-if="row.missing" class="amber">还差 {{ row.format(row.missing) }} {{ row.unit }}</span>
        <span v-else-if="threshold" class="met-w">已达到</span>
      </p>
    </template>
  </div>
</template>

<style scoped>
.consent-meter {
  display: grid;
  grid-template-columns: auto 1fr;
  gap: 4px 10px;
  align-items: center;
  padding-top: 24px;
}
p {
  grid-column: 2;
  display: flex;
  flex-wrap: wrap;
  justify-content: space-between;
  gap: 0 12px;
  margin-bottom: 6px;
  color: var(--ink-2);
  font-size: 13px;
}
b {
  margin-right: 4px;
  color: var(--ink);
  font-size: 15px;
}
</style>
