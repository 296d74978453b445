<script setup lang="ts">
import { computed } from 'vue'
import { shortYuan } from '../funds/till'
import type { Plan } from './terms'

// How a plan's total becomes what the homes pay: one equation, or two if they advance the subsidy.
const props = defineProps<{ plan: Plan }>()

const equations = computed(() => {
  const { cost_fen, compensation_fen = 0, other_fen = 0, subsidy_fen, to_share_fen, shares } = props.plan
  const costs = [
    { sign: '', name: '总价', fen: cost_fen },
    { sign: '+', name: '补偿', fen: compensation_fen },
    ...(other_fen ? [{ sign: '−', name: '其他资金', fen: other_fen }] : []),
  ]
  const subsidy = { sign: '−', name: '补贴', fen: subsidy_fen }
  if (!shares.some((share) => share.back_fen))
    return [[...costs, subsidy, { sign: '=', name: '各户共出', fen: to_share_fen }]]
  const first = { name: '各户先交', fen: to_share_fen + subsidy_fen }
  return [
    [...costs, { sign: '=', ...first }],
    [{ sign: '', ...first }, subsidy, { sign: '=', name: '最后实出', fen: to_share_fen }],
  ]
})
</script>

<template>
  <div class="equations">
    <p v-for="(parts, i) in equations" :key="i">
      <template v-for="part in parts" :key="part.name">
        <span v-if="part.sign" class="sign">{{ part.sign }}</span>
        <span class="part" :class="{ short: parts.length === 3 }">
          {{ part.name }} <b>{{ shortYuan(part.fen) }}</b>
        </span>
      </template>
    </p>
  </div>
</template>

<style scoped>
.equations {
  padding: 10px 20px;
  border-radius: 8px;
  background: var(--ground);
  color: var(--ink-2);
}
p,
.part {
  display: flex;
  align-items: baseline;
  justify-content: space-between;
  gap: 0 6px;
  white-space: nowrap;
}
p {
  flex-wrap: wrap;
}
.short {
  min-width: 150px;
}
b,
.sign {
  font-size: 20px;
}
b {
  color: var(--ink);
}
p:last-child .part:last-child b {
  color: var(--brand);
}
</style>
