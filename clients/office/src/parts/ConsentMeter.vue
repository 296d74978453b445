<script setup lang="ts">
import { area, count } from '../words'
import { ratioWords } from '../motions/ratios'

// Two measures, each against the line that the law draws. Whether a line is
// reached is the server's word, never a comparison of rounded numbers.
interface Measure { heads: number; area_m2: number }
const props = defineProps<{
  part: Measure
  whole: Measure
  ratio: number[] // [2, 3]
  missing?: Measure // 0 where the line is reached
  headsOnly?: boolean
}>()

const line = (100 * props.ratio[0]!) / props.ratio[1]!
const width = (part: number, whole: number) => (whole ? Math.min(100, (100 * part) / whole) : 0) + '%'
</script>

<template>
  <div class="meter">
    <span>人数</span>
    <div class="bar">
      <i :style="{ width: width(part.heads, whole.heads) }" />
      <b :style="{ left: line + '%' }" :data-at="ratioWords(ratio)" />
    </div>
    <span>
      {{ count(part.heads) }} / {{ count(whole.heads) }} 户
      <template v-if="missing"> · <em v-if="missing.heads" class="need">还差 {{ count(missing.heads) }} 户</em><em v-else class="met">已达到</em></template>
    </span>
    <template v-if="!headsOnly">
      <span>面积</span>
      <div class="bar">
        <i :style="{ width: width(part.area_m2, whole.area_m2) }" />
        <b :style="{ left: line + '%' }" />
      </div>
      <span>
        {{ area(part.area_m2) }} / {{ area(whole.area_m2) }} ㎡
        <template v-if="missing"> · <em v-if="missing.area_m2" class="need">还差 {{ area(missing.area_m2) }} ㎡</em><em v-else class="met">已达到</em></template>
      </span>
    </template>
  </div>
</template>

<style scoped>
.meter { margin-top: 24px; }
em { font-style: normal; }
</style>
