<script setup lang="ts">
// The answers to a survey's consent question: of its estate, or of each estate in a community or street.
import type { Schema } from '../api/client'
import { rateWords } from '../motions/ratios'
import BarLine from '../parts/BarLine.vue'
import BigFigure from '../parts/BigFigure.vue'
import { count } from '../words'
import { CONSENT_RULE, isPartOfEstate, PART_ONLY } from './consent'

defineProps<{ consent: Schema['SurveyConsentBody']; survey: Schema['OpenedSurvey'] }>()

const barOf = ({ agree = 0, participating = 0 }: Schema['PlaceConsentBody']) => [
  { value: agree, look: 'full' as const },
  { value: participating - agree, look: 'half' as const },
]
</script>

<template>
  <section class="card">
    <h2>
      改造意愿
      <span v-if="consent.verdict" class="tag" :class="consent.agreed ? 'done' : 'late'">{{ consent.verdict }}</span>
      <small v-if="survey.counting">出结果后才作数</small>
      <small v-else-if="survey.status !== 'closed' && !survey.warnings">问卷结束后才作数</small>
    </h2>
    <p class="figures">
      <BigFigure label="参与" :value="consent.participating ?? 0" :whole="consent.homes" unit="户" />
      <BigFigure
        label="同意"
        :value="consent.agree ?? 0"
        :whole="consent.participating"
        :unit="`户，${rateWords(consent.agree_bp)}`"
      />
    </p>
    <table v-if="consent.estates.length" class="t tight">
      <thead>
        <tr>
          <th>小区</th>
          <th class="n">同意</th>
          <th class="n">参与</th>
          <th class="n">住户</th>
          <th>结论</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="estate in consent.estates" :key="estate.estate_id">
          <td>{{ estate.label }}</td>
          <td v-if="estate.agree === undefined" class="n soft" colspan="2">为保护匿名，不单列</td>
          <template v-else>
            <td class="n">{{ count(estate.agree) }}</td>
            <td class="n">{{ count(estate.participating ?? 0) }}</td>
          </template>
          <td class="n">{{ count(estate.homes) }}</td>
          <td>
            <span v-if="estate.verdict" class="tag" :class="estate.agreed ? 'done' : 'late'">{{ estate.verdict }}</span>
          </td>
        </tr>
      </tbody>
    </table>
    <BarLine v-else size="thick" :whole="consent.homes" :parts="barOf(consent)" />
    <p v-if="!survey.warnings" class="hint">
      {{ isPartOfEstate(survey.audience.type) ? PART_ONLY : '一个小区' + CONSENT_RULE }}答“不清楚”的算参与，不算同意。
    </p>
    <p v-if="consent.by_staff" class="hint">工作人员代为录入 {{ count(consent.by_staff) }} 户。</p>
  </section>
</template>

<style scoped>
.figures {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 32px;
  margin-bottom: 10px;
}
</style>
