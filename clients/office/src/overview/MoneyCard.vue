<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import BarLine from '../parts/BarLine.vue'
import { count, yuan } from '../words'

const props = defineProps<{ overview: Schema['StaffOverviewBody'] }>()
const renovation = computed(() => props.overview.renovation)
const RESIDENTS = '居民出资'
const OTHERS: Record<string, string> = { original_unit: '单位和社会认缴', social_capital: '单位和社会认缴', pipeline_company: '单位和社会认缴', fiscal: '财政资金' }
// The residents' row has no bar: a payment to a collection makes its own pledge, so the bar would always be full.
const funding = computed(() =>
  [RESIDENTS, '单位和社会认缴', '财政资金']
    .map((words) => {
      const sources = props.overview.money.sources.filter((s) => (OTHERS[s.source] ?? RESIDENTS) === words)
      const sum = (field: 'pledged_fen' | 'paid_fen' | 'received_fen' | 'refunded_fen'): number => sources.reduce((fen, s) => fen + s[field], 0)
      return { words, pledged: sum('pledged_fen'), paid: sum('paid_fen'), received: sum('received_fen'), refunded: sum('refunded_fen') }
    })
    .filter((row) => row.words === RESIDENTS || row.pledged || row.received),
)
const survey = computed(() => props.overview.satisfaction?.find((s) => s.rated_question))
const overall = computed(() => survey.value?.questions?.find((q) => q.code === survey.value?.rated_question && q.valid))
</script>

<template>
  <section class="card">
    <h2>改造和资金</h2>
    <table class="t tight">
      <tbody>
        <tr>
          <td>完成改造</td><td class="gb"><BarLine :whole="renovation.households" :parts="[{ value: renovation.done_households }]" /></td>
          <td class="n">{{ count(renovation.done_households) }} / {{ count(renovation.households) }} 户住宅</td>
        </tr>
        <tr v-for="row in funding" :key="row.words">
          <td>{{ row.words }}</td><td class="gb"><BarLine v-if="row.words !== RESIDENTS" :whole="row.pledged" :parts="[{ value: row.paid }]" /></td>
          <td class="n">到账 {{ yuan(row.received) }}{{ row.words === RESIDENTS ? '' : ` / ${yuan(row.pledged)}` }} 元{{ row.refunded ? `，已退 ${yuan(row.refunded)} 元` : '' }}</td>
        </tr>
        <tr v-if="overall">
          <td>居民满意</td><td class="gb"><BarLine v-if="!overall.grade_conflict" :whole="100" :parts="[{ value: overall.satisfaction_rate ?? 0 }]" /></td>
          <td v-if="overall.grade_conflict" class="n late">问卷分级有误，满意率不可采用</td>
          <td v-else-if="overall.satisfaction_rate === undefined" class="n soft">匿名问卷的手机作答未能计入，不计算满意率</td>
          <td v-else class="n">{{ overall.satisfaction_rate }}%，{{ count(overall.valid) }} 份有效回答</td>
        </tr>
      </tbody>
    </table>
    <p class="hint">应改造的 {{ renovation.estates }} 个小区中，{{ renovation.done_estates }} 个已验收移交。到账含加装电梯，不含折价。</p>
    <p v-if="survey && overall" class="hint">满意率来自《{{ survey.title }}》的“{{ overall.label }}”，调查范围：{{ survey.audience }}{{ survey.papers_only ? '，仅按纸质问卷统计' : '' }}。</p>
  </section>
</template>
