<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import { Refusal } from '../api/refusal'
import { session } from '../api/session'
import { useEstateOf } from '../notices/audience'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { onAskedForm } from '../way/errand'
import { CODES, count, day } from '../words'
import { hasResult, isWide, takesPapers } from './survey'
import SurveyActions from './SurveyActions.vue'
import SurveyFigures from './SurveyFigures.vue'
import SurveyMatters from './SurveyMatters.vue'
import SurveyRemarks from './SurveyRemarks.vue'
import SurveySteps from './SurveySteps.vue'

// The page of a survey. In one of the street, a community types papers but reads no results.
const props = defineProps<{ id: string }>()
const STEPS: Record<string, number> = { post_notice: 1, enter_papers: 2, read_results: 3 }
const MOST_DRAWN = 1000 // homes; a larger survey has its list of doors, and no plan
const params = { path: { id: props.id } }
const step = ref(0)
const showsScores = ref(false)
onAskedForm(Object.keys(STEPS), (code) => (step.value = STEPS[code]!))
watch(showsScores, () => (step.value = 3))

async function loadResults() {
  try {
    return await want(api.GET('/api/v1/staff/surveys/{id}/results', { params: { ...params, query: { by: 'estate' } } }))
  } catch (error) {
    if (error instanceof Refusal && error.status === 404) return undefined
    throw error
  }
}

const page = useQuery(async () => {
  const [survey, results] = await Promise.all([want(api.GET('/api/v1/staff/surveys/{id}', { params })), loadResults()])
  const hasChecklist = results && survey.status !== 'draft' && !survey.motion_id
  const hasDoors = takesPapers(survey) && !survey.anonymous && !isWide(survey) && (results?.base ?? 0) <= MOST_DRAWN
  const [checklist, doors] = await Promise.all([
    hasChecklist ? want(api.GET('/api/v1/staff/checklists/{id}', { params })) : undefined,
    hasDoors ? want(allPages.GET('/api/v1/staff/surveys/{id}/doors', { params })) : undefined,
  ])
  return { survey, results, doors: doors?.items, posting: checklist?.items.find((line) => line.code === 'post_notice') }
})
const survey = computed(() => page.data.value?.survey)
watch(
  () => survey.value?.counting,
  (isCounting, wasCounting) => {
    if (wasCounting && !isCounting) step.value = STEPS.read_results!
  },
)
const results = computed(() => page.data.value?.results)
const listsDangers = computed((): boolean => {
  if (!survey.value || !results.value || !session.member!.rights.includes('surveys.export')) return false
  const { anonymous, motion_id, status } = survey.value
  return anonymous ? hasResult(survey.value) : !!motion_id && status !== 'draft'
})
const estateId = useEstateOf(() => survey.value?.audience)
</script>

<template>
  <LoadState :data="page.data.value" :failed="page.failed.value" thing="这份问卷" @again="page.refresh">
    <template v-if="survey">
      <PageHead :title="survey.title" :estate-id="estateId">
        <template #crumb>
          <RouterLink to="/surveys">问卷</RouterLink> / {{ survey.audience.label }}
          <template v-if="results?.base">· {{ count(results.base) }} 户</template>
        </template>
        <template #tag>
          <span class="tag" :class="survey.status === 'open' ? 'note' : 'none'">{{
            survey.status === 'closed'
              ? day(survey.closed_at ?? survey.closes_at) + '已截止'
              : CODES.survey_status[survey.status]
          }}</span>
          <span v-if="survey.counting" class="tag wait">待出结果</span>
          <span v-if="survey.results_open" class="tag done">结果已公开</span>
        </template>
        <RouterLink v-if="survey.motion_id" class="button" :to="'/motions/' + survey.motion_id"
          >查看意愿征询</RouterLink
        >
        <SurveyActions
          v-if="results"
          v-model:scores="showsScores"
          :survey="survey"
          :results="results"
          :refresh="page.refresh"
        />
      </PageHead>
      <section v-if="survey.grade_conflicts" class="card note" role="alert">
        <h2 class="late">选项文字与计分等级不符</h2>
        <p v-for="conflict in survey.grade_conflicts" :key="conflict">{{ conflict }}。</p>
        <p v-if="survey.status === 'draft'" class="hint">
          请在“更多”里下载题目表格，用它重新发起问卷，系统会按文字定级。
        </p>
        <p v-else class="hint">
          下面各选项的户数是对的。以前的报告和考核里，这些题的满意率、得分不可采用，已上报的请按户数更正。再发起一轮时会按文字重新定级。
        </p>
      </section>
      <p v-for="warning in survey.warnings" :key="warning.code" class="card note amber" role="alert">
        {{ warning.message }}
      </p>
      <SurveyRemarks v-if="listsDangers" class="dangers" :survey="survey" />
      <SurveyMatters :survey="survey" @changed="page.refresh" />
      <SurveySteps
        v-if="survey.status !== 'draft' && !survey.motion_id"
        v-model="step"
        v-bind="page.data.value!"
        :shows-scores="showsScores"
        :refresh="page.refresh"
      />
      <SurveyFigures v-else-if="results" :survey="survey" :results="results" :shows-scores="showsScores" />
      <p v-else class="card">
        {{ survey.motion_id ? '这份问卷印在征询表上，随征询表一起录入。' : '这份问卷还没有发布。' }}
      </p>
    </template>
  </LoadState>
</template>

<style scoped>
.dangers,
.note[role='alert'] {
  margin-bottom: 14px;
}
</style>
