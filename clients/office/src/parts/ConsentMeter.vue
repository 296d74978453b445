<script setup lang="ts">
// Homes and area, each against the line that the law draws. The server says whether a line is reached; rounded
// numbers are never compared.
import { computed } from 'vue'
import { ratioWords, share } from '../motions/ratios'
import { area, count } from '../words'
import BarLine from './BarLine.vue'

interface Measure {
  heads: number
  area_m2: number
}
const props = defineProps<{
  part: Measure
  whole: Measure
  ratio: number[] // [2, 3]
  missing?: Measure // 0 where the line is reached
  headsOnly?: boolean
  agreed?: boolean // the part agreed, and is drawn dark; otherwise it took part, and is pale
  percent?: boolean // shows each share in per cent too
}>()

const MEASURES = [
  { key: 'heads', name: '户数', unit: '户', format: count },
  { key: 'area_m2', name: '面积', unit: '㎡', format: area },
] as const

const rows = computed(() =>
  MEASURES.slice(0, props.headsOnly ? 1 : 2).map((measure) => ({
    ...measure,
    part: props.part[measure.key],
    whole: props.whole[measure.key],
    missing: props.missing?.[measure.key],
  })),
)
const line = computed(() => (100 * props.ratio[0]!) / props.ratio[1]!)
const lineWords = computed(() => {
  const lacking = props.missing?.heads
  return ratioWords(props.ratio) + (lacking ? `，即 ${count(props.part.heads + lacking)} 户` : '')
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
          <b v-if="percent">{{ share(row.part, row.whole) }}</b>
          {{ row.format(row.part) }} / {{ row.format(row.whole) }} {{ row.unit }}
        </span>
        <span v-if="row.missing" class="amber">还差 {{ row.format(row.missing) }} {{ row.unit }}</span>
        <span v-else-if="missing" class="met-w">已达到</span>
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
