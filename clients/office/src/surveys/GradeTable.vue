<script setup lang="ts">
import { computed } from 'vue'
import BarLine from '../parts/BarLine.vue'
import { CODES, count } from '../words'
import SatisfiedRate from './SatisfiedRate.vue'
import { rateOf, unitOf, type Figure, type Results, type Survey } from './survey'

// Satisfaction questions that share their grades, in their own words. With `weights` it shows the scores too.
const props = defineProps<{ survey: Survey; figures: Figure[]; heading?: string; weights?: Results['weights'] }>()
const first = computed(() => props.figures[0]!)
const grades = computed(() => Object.keys(CODES.grade).filter((code) => code in first.value.labels))
const scoring = computed(() =>
  grades.value.map((code) => `${first.value.labels[code]} ${props.weights?.[code]}`).join('、'),
)
</script>

<template>
  <div>
    <table class="t tight">
      <thead>
        <tr>
          <th class="asked">{{ heading ?? `各题${unitOf(survey)}数` }}</th>
          <th v-for="code in grades" :key="code" class="n">{{ first.labels[code] }}</th>
          <th class="n">不清楚</th>
          <th class="n" colspan="2">满意率</th>
          <th v-if="weights" class="n">得分</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="figure in figures" :key="figure.code">
          <td class="asked">{{ figure.row ?? figure.label }}</td>
          <td v-for="code in grades" :key="code" class="n">{{ count(figure.counts[code]!) }}</td>
          <td class="n">{{ count(figure.unknown) }}</td>
          <td class="drawn">
            <BarLine :whole="figure.valid" :parts="[{ value: rateOf(survey, figure)?.count ?? 0 }]" />
          </td>
          <td class="n"><SatisfiedRate :survey="survey" :figure="figure" /></td>
          <td v-if="weights" class="n soft">{{ figure.satisfaction_score?.toFixed(2) }}</td>
        </tr>
      </tbody>
    </table>
    <p class="hint">
      满意率＝{{ first.rate_formula }}；选“不清楚”的不进分母。<template v-if="weights"
        >得分按{{ scoring }} 分平均。</template
      >
    </p>
  </div>
</template>

<style scoped>
.t .asked {
  min-width: 110px;
  white-space: normal;
}
.t td :deep(b) {
  font-size: 14px;
}
.drawn {
  width: 100px;
}
</style>
