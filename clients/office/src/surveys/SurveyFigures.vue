<script setup lang="ts">
import { computed } from 'vue'
import LineIcon from '../parts/LineIcon.vue'
import ChannelCounts from '../waiting/ChannelCounts.vue'
import { count } from '../words'
import { blocksOf, lineOf } from './blocks'
import GradeTable from './GradeTable.vue'
import MatrixFigures from './MatrixFigures.vue'
import OtherAnswers from './OtherAnswers.vue'
import SatisfiedRate from './SatisfiedRate.vue'
import {
  awaitsClose,
  countChannels,
  isWide,
  sayPapersAndPhones,
  unitOf,
  type Figure,
  type Results,
  type Survey,
} from './survey'
import SurveyConsent from './SurveyConsent.vue'
import SurveyWishes from './SurveyWishes.vue'

// A survey's figures: its consent, its rates of satisfaction, and then the other questions.
const props = defineProps<{ survey: Survey; results: Results; showsScores: boolean }>()
const { id, questions } = props.survey
const overall = questions.find((q) => q.overall)
const texts = questions.filter((q) => q.type === 'text')

// Only an earlier release stored an anonymous survey's figures by place.
const hasWishes = computed(() => questions.some((q) => q.wish) && props.results.slices_kept)

const responseRate = computed((): string => {
  const rate = props.results.response_rate
  return rate === undefined ? '' : `（${rate.toFixed(2)}%）`
})

const rated = computed(() => props.results.questions.filter((f) => f.type === 'satisfaction' && !f.grade_conflict))
const leading = computed(() => rated.value.find((f) => f.code === overall?.code) ?? rated.value[0])
const tables = computed((): Figure[][] => {
  const keyOf = (f: Figure): string => JSON.stringify([f.matrix, f.labels])
  return [...new Set(rated.value.map(keyOf))].map((key) => rated.value.filter((f) => keyOf(f) === key))
})

/** The list of remarks has shown a survey's only written question. */
function isShownAbove(figure: Figure): boolean {
  const isListed = props.survey.by_door && props.survey.status !== 'draft' && !isWide(props.survey)
  if (figure.type !== 'text') return rated.value.includes(figure)
  return !!isListed && texts.length === 1 && !texts[0]!.sensitive && !texts[0]!.show_if
}
const others = computed(() =>
  blocksOf(questions)
    .map((block) => ({ block, figures: props.results.questions.filter((f) => block.some((q) => q.code === f.code)) }))
    .filter(({ figures: [first] }) => first && !isShownAbove(first)),
)
</script>

<template>
  <div class="stack">
    <SurveyConsent
      v-if="results.consent && survey.status !== 'draft' && !results.suppressed"
      :consent="results.consent"
      :survey="survey"
    />
    <section class="card rates" :aria-label="leading ? '满意率' : '作答情况'">
      <div class="summary">
        <template v-if="leading">
          <h2><LineIcon name="smile" />满意率</h2>
          <p v-if="leading.code !== overall?.code" class="soft">{{ leading.label }}</p>
          <p class="leading"><SatisfiedRate :survey="survey" :figure="leading" /></p>
          <p v-if="leading.with_fairly && leading.labels.fairly">
            {{ (survey.fairly_counts ? '不算' : '算上') + leading.labels.fairly }}
            <SatisfiedRate
              :survey="survey"
              :figure="leading"
              :other="survey.fairly_counts ? leading.without_fairly : leading.with_fairly"
            />
          </p>
        </template>
        <p class="answered">
          {{ count(results.base) }} 户中 {{ count(results.responses) }} {{ unitOf(survey) }}作答{{ responseRate }}
        </p>
        <p v-if="survey.anonymous" class="soft">{{ sayPapersAndPhones(survey, results) }}</p>
        <p v-else><ChannelCounts :id="id" of="survey" v-bind="countChannels(survey, results)" /></p>
        <p v-if="awaitsClose(survey)">匿名问卷截止、纸质问卷录完以后才有结果。</p>
        <p v-else-if="results.suppressed">匿名问卷计入的答卷不足 5 份，不显示结果。</p>
        <p v-else-if="results.lacks_rate" class="amber">没有计入的超过全部答卷的十分之一，所以不计算满意率。</p>
      </div>
      <div v-if="leading" class="stack tables">
        <GradeTable
          v-for="figures in tables"
          :key="figures[0]!.code"
          :survey="survey"
          :figures="figures"
          :heading="tables.length > 1 ? figures[0]!.matrix : undefined"
          :weights="showsScores ? results.weights : undefined"
        />
      </div>
    </section>
    <section v-if="leading && isWide(survey) && results.slices?.length" class="card">
      <h2>
        各小区满意率 <small>{{ leading.label }}</small>
      </h2>
      <table class="t tight">
        <tbody>
          <tr v-for="slice in results.slices" :key="slice.key">
            <td>{{ slice.label }}</td>
            <td v-if="slice.suppressed" class="n soft">为保护匿名，不单列</td>
            <td v-else class="n">
              <SatisfiedRate :survey="survey" :figure="slice.questions.find((f) => f.code === leading!.code)" />
            </td>
          </tr>
        </tbody>
      </table>
    </section>
    <SurveyWishes v-if="hasWishes" :id="id" />
    <template v-for="{ block, figures } in others" :key="block[0].code">
      <MatrixFigures v-if="block[0].matrix" :block="block" :figures="figures" />
      <OtherAnswers
        v-else
        :survey-id="id"
        :question="figures[0]!"
        :asked="block[0]"
        :line="lineOf(block)"
        :line-figure="figures[1]"
      />
    </template>
  </div>
</template>

<style scoped>
.rates {
  display: flex;
  flex-wrap: wrap;
  gap: 12px 20px;
}
.summary {
  flex: 1 1 260px;
}
.tables {
  flex: 100 1 640px;
  min-width: 0;
}
.leading :deep(b) {
  font-size: 46px;
  line-height: 1.15;
}
.leading :deep(small) {
  font-size: 17px;
}
p + .answered {
  margin-top: 24px;
}
</style>
