<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ChecklistCard from '../checklist/ChecklistCard.vue'
import { daysAhead } from '../motions/draft'
import { useEstateOf } from '../notices/audience'
import ActionNote from '../parts/ActionNote.vue'
import BarLine from '../parts/BarLine.vue'
import BigFigure from '../parts/BigFigure.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import LoadState from '../parts/LoadState.vue'
import MenuButton from '../parts/MenuButton.vue'
import PageHead from '../parts/PageHead.vue'
import RemindDialog from '../parts/RemindDialog.vue'
import AcceptedCount from '../waiting/AcceptedCount.vue'
import WaitingNote from '../waiting/WaitingNote.vue'
import { count, day, fullDayAndTime } from '../words'
import { sayConsentUse, withoutConsent } from './consent'
import ExtendSurvey from './ExtendSurvey.vue'
import { blocksOf, headingOf, lineOf } from './blocks'
import MatrixFigures from './MatrixFigures.vue'
import OtherAnswers from './OtherAnswers.vue'
import { GRADES, gradesOf } from './grades'
import DeedButton from '../parts/DeedButton.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import SurveyConsent from './SurveyConsent.vue'
import SurveyWishes from './SurveyWishes.vue'
import { Refusal } from '../api/refusal'
import { session } from '../api/session'
import PublishDialog from '../parts/PublishDialog.vue'

const props = defineProps<{ id: string }>()
const router = useRouter()
const params = { path: { id: props.id } }
const page = useQuery(async () => {
  const [survey, results] = await Promise.all([
    want(api.GET('/api/v1/staff/surveys/{id}', { params })), want(api.GET('/api/v1/staff/surveys/{id}/results', { params: { ...params, query: { by: 'estate' } } })).catch(allowStreetSurvey),
  ])
  return { survey, results }
})
/** A community enters paper for a survey of the street, but reads no results. */
function allowStreetSurvey(error: unknown): undefined {
  if (!(error instanceof Refusal && error.status === 404)) throw error
}
const survey = computed(() => page.data.value?.survey)
const estateId = useEstateOf(() => survey.value?.audience)
const results = computed(() => page.data.value?.results)
const rated = computed(() => results.value?.questions.filter((q) => q.type === 'satisfaction' && !q.matrix && !q.grade_conflict) ?? [])
const grades = computed(() => GRADES.filter((g) => rated.value.some((q) => g.code in q.counts)))
const overall = computed(() => results.value?.questions.findIndex((q) => q.type === 'satisfaction' && !q.grade_conflict) ?? -1)
const others = computed(() =>
  blocksOf(survey.value?.questions ?? [])
    .map((block) => ({ block, figures: results.value!.questions.filter((f) => block.some((q) => q.code === f.code)) }))
    .filter(({ figures: [first] }) => first && !rated.value.includes(first)),
)
const rule = computed(() => `满意率只算“满意”和“非常满意”，“基本满意”${survey.value?.fairly_counts ? '也算' : '不算'}，“不清楚”不进分母。得分按 100、80、60、40、20 分平均${survey.value?.questions.some((q) => (q.grades ?? 5) < 5) ? '，不足五级的题各级的分值不变' : ''}。`)

const awaitsAnswers = computed(() => survey.value?.status === 'closed' && !survey.value.results_open && !!survey.value.waiting_answers)
const show = useAction(async () => {
  await want(api.POST('/api/v1/staff/surveys/{id}/results-page', { params, body: { open: !survey.value!.results_open } }))
  await page.refresh()
})
const confirming = ref(false)
const nextClose = daysAhead(14, '18:00')
async function again() {
  const draft = await want(api.POST('/api/v1/staff/surveys/{id}/copy', { params }))
  if (draft.grade_conflicts) return void (await router.push('/surveys/' + draft.id)) // its page says what to do
  const { title, intro, audience, unit, anonymous, by_door, fairly_counts } = draft // its period is the last round's
  const questions = anonymous ? withoutConsent(draft.questions) : draft.questions
  const body = { title, intro, audience, unit, anonymous, by_door, fairly_counts, questions, opens_at: new Date().toISOString(), closes_at: nextClose }
  await want(api.PUT('/api/v1/staff/surveys/{id}', { params: { path: { id: draft.id } }, body }))
  await want(api.POST('/api/v1/staff/surveys/{id}/publish', { params: { path: { id: draft.id } } }))
  await router.push('/surveys/' + draft.id)
}
const mayExport = session.member!.rights.includes('surveys.export')
async function publish() {
  await want(api.POST('/api/v1/staff/surveys/{id}/publish', { params }))
  await page.refresh()
}
async function discard() {
  await want(api.DELETE('/api/v1/staff/surveys/{id}', { params }))
  await router.push('/surveys')
}
const reminding = ref(false)
const extending = ref(false)
const ending = ref(false)
async function end() {
  await want(api.POST('/api/v1/staff/surveys/{id}/close', { params }))
  await page.refresh()
}
</script>

<template>
  <LoadState :data="page.data.value" :failed="page.failed.value" thing="这份问卷" @again="page.refresh">
    <template v-if="survey && !results">
      <PageHead :title="survey.title">
        <template #crumb><RouterLink to="/surveys">问卷</RouterLink> / {{ day(survey.closes_at) }}截止</template>
        <RouterLink v-if="survey.status === 'open'" class="button go" :to="`/surveys/${id}/doors`">录入纸质问卷</RouterLink>
      </PageHead>
      <p class="card">这份问卷涉及不止一个社区，由街道管理。答卷和统计请向街道了解。</p>
      <AcceptedCount :id="id" class="hint" of="survey" :accepted="survey.phone_answers?.counted" />
      <WaitingNote :id="id" of="survey" :waiting="survey.waiting_answers" />
    </template>
    <template v-if="survey && results">
      <PageHead :title="survey.title" :estate-id="estateId">
        <template #crumb><RouterLink to="/surveys">问卷</RouterLink> / {{ day(survey.closes_at) }}截止</template>
        <button v-if="survey.status === 'closed' || survey.results_open" :disabled="show.busy.value || awaitsAnswers" @click="show.run">{{ survey.results_open ? '停止公开' : '公开结果' }}</button>
        <button v-if="survey.status === 'open'" @click="reminding = true">提醒未填写住户</button>
        <MenuButton words="打印">
          <DownloadButton v-if="survey.status !== 'closed' && !survey.motion_id" :name="survey.title + '空白问卷.pdf'" :load="() => api.GET('/api/v1/staff/surveys/{id}/questionnaire.pdf', { params, parseAs: 'blob' })">打印空白问卷</DownloadButton>
          <DownloadButton :name="survey.title + '报告.pdf'" :load="() => api.GET('/api/v1/staff/surveys/{id}/report.pdf', { params, parseAs: 'blob' })">打印报告</DownloadButton>
        </MenuButton>
        <MenuButton words="更多">
          <button v-if="['open', 'scheduled'].includes(survey.status) && !survey.motion_id" @click="extending = true">延长</button>
          <button v-if="survey.status === 'open'" @click="ending = true">提前结束</button>
          <DownloadButton :name="survey.title + '.xlsx'" :load="() => api.GET('/api/v1/staff/surveys/{id}/results.xlsx', { params, parseAs: 'blob' })">下载表格</DownloadButton>
          <DownloadButton v-if="mayExport" :name="survey.title + '题目.xlsx'" :load="() => api.GET('/api/v1/staff/surveys/{id}/questionnaire.xlsx', { params, parseAs: 'blob' })">下载题目表格</DownloadButton>
          <DownloadButton v-if="mayExport && results.responses" :name="survey.title + '编码数据.csv'" :load="() => api.GET('/api/v1/staff/surveys/{id}/answers.csv', { params, parseAs: 'blob' })">下载编码数据</DownloadButton>
          <DeedButton v-if="survey.status === 'draft'" words="删除草稿" title="删除这份草稿？" :run="discard">{{ survey.title }}</DeedButton>
        </MenuButton>
        <RouterLink v-if="survey.status === 'open'" class="button go" :to="`/surveys/${id}/doors`">录入纸质问卷</RouterLink>
        <button v-if="survey.status === 'draft'" class="go" @click="confirming = true">发布</button>
        <button v-if="survey.status === 'closed'" class="go" @click="confirming = true">再发起一轮</button>
      </PageHead>
      <WaitingNote :id="id" class="note" of="survey" :waiting="survey.waiting_answers" :blocks="awaitsAnswers ? '公开结果' : undefined" />
      <ActionNote class="note" :refused="show.refused.value" />
      <section v-if="survey.grade_conflicts" class="card note" role="alert">
        <h2 class="late">选项文字与计分等级不符</h2>
        <p v-for="conflict in survey.grade_conflicts" :key="conflict">{{ conflict }}。</p>
        <p v-if="survey.status === 'draft'" class="hint">请在“更多”里下载题目表格，用它重新发起问卷，系统会按文字定级。</p>
        <p v-else class="hint">下面各选项的户数是对的。以前的报告和考核里，这些题的满意率、得分不可采用，已上报的请按户数更正。再发起一轮时会按文字重新定级。</p>
      </section>
      <p v-for="warning in survey.warnings" :key="warning.code" class="card note amber" role="alert">{{ warning.message }}</p>
      <PublishDialog v-if="confirming" :title="survey.title" :audience="survey.audience" :survey-unit="survey.anonymous || survey.unit === 'person' ? survey.unit : undefined" :run="survey.status === 'draft' ? publish : again" @close="confirming = false">
        <p v-if="survey.status === 'closed'">发布后马上开始，{{ fullDayAndTime(nextClose) }} 截止，以后可以延长。</p>
        <p v-if="survey.anonymous && survey.status === 'closed'">{{ sayConsentUse(withoutConsent(survey.questions), survey.audience.type, true) }}</p>
        <p v-for="warning in survey.status === 'draft' ? survey.warnings : []" :key="warning.code" class="amber">{{ warning.message }}</p>
        <ol><li v-for="block in blocksOf(survey.questions)" :key="block[0].code">{{ headingOf(block) }}</li></ol>
      </PublishDialog>
      <ExtendSurvey v-if="extending" :id="id" :closes-at="survey.closes_at" @changed="page.refresh" @close="extending = false" />
      <RemindDialog v-if="reminding" :id="id" of="surveys" title="提醒未填写的住户" @close="reminding = false" />
      <DeedDialog v-if="ending" title="提前结束这份问卷？" deed="结束" stay="不结束" :run="end" @close="ending = false"><p>{{ survey.title }}，已有 {{ count(results.responses) }} 户作答。结束后不能再填。</p></DeedDialog>
      <ChecklistCard v-if="survey.status !== 'draft' && !survey.motion_id" :id="id" :key="survey.status + survey.closes_at" of="surveys" />
      <div class="cols">
        <div class="stack">
          <SurveyConsent v-if="results.consent && survey.status !== 'draft' && !results.suppressed" :consent="results.consent" :survey="survey" />
          <section v-if="results.suppressed" class="card"><p>这是匿名问卷，收到 5 份以后才显示结果。</p></section>
          <section v-if="rated.length" class="card">
            <h2>满意率 <small>{{ count(results.responses) }} 户作答</small></h2>
            <p class="key"><span v-for="g in grades" :key="g.code"><i :class="g.look" />{{ g.words }}</span></p>
            <table class="t tight">
              <thead><tr><th>问题</th><td /><th class="n">满意率</th><th class="n">得分</th></tr></thead>
              <tbody>
                <tr v-for="q in rated" :key="q.code">
                  <td class="ask">{{ q.label }}</td><td class="gb"><BarLine :whole="q.valid" :parts="gradesOf(q.counts)" /></td>
                  <td class="n">{{ q.satisfaction_rate === undefined ? '' : q.satisfaction_rate.toFixed(2) + '%' }}</td><td class="n soft">{{ q.satisfaction_score?.toFixed(2) }}</td>
                </tr>
              </tbody>
            </table>
            <p class="hint">{{ rule }}</p>
          </section>
          <template v-for="{ block, figures } in others" :key="block[0].code">
            <MatrixFigures v-if="block[0].matrix" :block="block" :figures="figures">{{ rule }}</MatrixFigures>
            <OtherAnswers v-else :survey-id="id" :question="figures[0]!" :asked="block[0]" :line="lineOf(block)" :line-figure="figures[1]" />
          </template>
        </div>
        <div class="stack">
          <section class="card">
            <h2>作答户数</h2>
            <p class="rate"><BigFigure :value="results.response_rate.toFixed(2) + '%'" /> {{ count(results.responses) }} / {{ count(results.base) }} 户</p>
            <BarLine :whole="results.base" :parts="[{ value: results.responses }]" />
            <AcceptedCount :id="id" class="hint" of="survey" :accepted="survey.phone_answers?.counted" />
            <p v-if="mayExport && survey.by_door && results.responses" class="hint">
              <DownloadButton :name="survey.title + '逐户答卷.xlsx'" :load="() => api.GET('/api/v1/staff/surveys/{id}/results.xlsx', { params: { ...params, query: { by_door: true } }, parseAs: 'blob' })">下载逐户答卷</DownloadButton>
              含房号，不含敏感题，会留下记录。
            </p>
            <p v-else-if="mayExport && !survey.anonymous && results.responses" class="hint">这份问卷没有告知居民会按户导出，所以表格不含房号。</p>
          </section>
          <SurveyWishes v-if="survey.questions.some((q) => q.wish)" :id="id" />
          <section v-if="overall >= 0 && results.slices?.length" class="card">
            <h2>各小区满意率</h2>
            <p class="hint">{{ results.questions[overall]!.label }}</p>
            <table class="t tight">
              <tbody>
                <tr v-for="s in results.slices" :key="s.key">
                  <td>{{ s.label }}</td>
                  <template v-if="!s.suppressed"><td class="n">{{ s.questions[overall]?.satisfaction_rate?.toFixed(2) }}{{ s.questions[overall]?.satisfaction_rate === undefined ? '' : '%' }}</td><td class="n soft">{{ count(s.responses ?? 0) }} 户</td></template>
                  <td v-else class="n soft" colspan="2">为保护匿名，不单列</td>
                </tr>
              </tbody>
            </table>
          </section>
        </div>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.cols { grid-template-columns: 1.75fr 1fr; }
.rate { margin-bottom: 8px; }
.note { margin-bottom: 14px; }
.t td.ask { min-width: 170px; }
</style>
