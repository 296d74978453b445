<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { saveFile } from '../api/files'
import { useQuery } from '../api/query'
import { Refusal } from '../api/refusal'
import { writeTo } from '../drafts/useEdit'
import { daysAhead } from '../motions/draft'
import KeptNote from '../drafts/KeptNote.vue'
import { useKept } from '../drafts/useKept'
import { pageTurn } from '../drafts/versions'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { TABLE_FILES } from '../parts/tables'
import { fullDayAndTime, startWords } from '../words'
import { loadEstateAudience, useEstateOf } from '../notices/audience'
import AudienceFields from '../notices/AudienceFields.vue'
import PublishDialog from '../parts/PublishDialog.vue'
import { FINISHED_EFFECT, findDays, mayEnterFinished, saveFinished, sayDays, type DaysByEstate } from '../projects/finished'
import FinishedFields from '../projects/FinishedFields.vue'
import { choicesOf } from './answers'
import { blocksOf, byNumber, headingOf } from './blocks'
import { isPartOfEstate, sayConsentUse, withoutConsent } from './consent'
import { NO_ESTATE_FIGURES, sayRateUse } from './estateRate'
import QuestionEditor from './QuestionEditor.vue'

// A questionnaire begins from a ready one or from nothing. Its questions are edited here, or as a table.
const route = useRoute()
const router = useRouter()
const asked = { ...route.query }
const variant = JSON.stringify(asked)
watch(() => route.path === '/surveys/new' && JSON.stringify(route.query) !== variant, () => pageTurn.value++)
const askedTemplate = asked.template === 'willingness' ? 'household_wishes' : asked.template
const form = reactive({ template: '', title: '', intro: '', anonymous: false, by_door: true, fairly_counts: false, audience: { type: 'estate', id: '' } as Schema['AudienceBody'], opens_at: new Date().toISOString(), closes_at: daysAhead(14, '18:00') })
const given = useQuery(async () => {
  const [templates, areas, audience] = await Promise.all([
    want(api.GET('/api/v1/staff/survey-templates')), want(api.GET('/api/v1/staff/areas')),
    asked.estate ? loadEstateAudience(String(asked.estate)) : undefined,
  ])
  const named = templates.items.find((t) => t.code === askedTemplate)
  if (audience) form.audience = audience
  form.template = named?.code ?? ''
  form.title = proposeTitle(named)
  form.intro = named?.intro ?? ''
  kept.open()
  return { templates: templates.items, own: areas[0]! }
})
const estateId = useEstateOf(() => form.audience)

const proposeTitle = (of?: { title: string }) => (of ? (form.audience.label ?? '') + of.title : '')
/** Changes the questionnaire or the audience, and with them a title or introduction that the clerk has not written. */
function change(fields: Partial<typeof form>) {
  const isProposed = !form.title || form.title === proposeTitle(template.value)
  const isUsualIntro = !form.intro || form.intro === template.value?.intro
  Object.assign(form, fields)
  if (isUsualIntro) form.intro = template.value?.intro ?? ''
  if (isProposed) form.title = proposeTitle(template.value)
}
const chosen = computed({
  get: () => form.template,
  set: (code) => {
    change({ template: code })
    own.value = edited.get(code)
  },
})
const template = computed(() => given.data.value?.templates.find((t) => t.code === form.template))

// Other questions: the table is downloaded, changed in Excel and chosen again.
const own = ref<Schema['Question'][]>()
const edited = new Map<string, typeof own.value>() // a look at another questionnaire loses nothing
watch(own, (list) => edited.set(form.template, list))
const finished = ref<DaysByEstate>({})
const kept = useKept('surveys', { form, questions: own, finished }, { draftId: () => '', variant })
const written = computed(() => own.value ?? template.value?.questions ?? [])
const questions = computed(() => (form.anonymous ? withoutConsent(written.value) : written.value))
const unit = computed(() => (template.value?.unit ?? 'household') as 'household' | 'person')
const isUnplaced = computed(() => form.anonymous && ['street', 'community'].includes(form.audience.type))
const consentUse = computed(
  () =>
    sayConsentUse(questions.value, form.audience.type, form.anonymous) +
    (isUnplaced.value ? NO_ESTATE_FIGURES : sayRateUse(questions.value, isPartOfEstate(form.audience.type))),
)
/** The words of the middle grade, of each question that offers one. */
const middleGrades = computed(() => {
  const labels = questions.value
    .filter((q) => q.type === 'satisfaction')
    .flatMap((q) => choicesOf(q).filter((o) => o.value === 'fairly'))
    .map((o) => `“${o.words}”`)
  return [...new Set(labels)].join('')
})
const table = useAction(() => saveFile(api.GET('/api/v1/staff/survey-templates/questionnaire.xlsx', { params: { query: { code: form.template } }, parseAs: 'blob' }), form.title + '题目.xlsx'))
const unread = ref<{ location: string; message: string }[]>([])
const read = useAction(async ([file]: File[]) => {
  const body = new FormData()
  body.append('file', file!)
  unread.value = []
  const sheet = await want(api.POST('/api/v1/staff/questionnaires', { body: body as never })).catch(byCell)
  own.value = sheet.questions
  unread.value = sheet.warnings
})
function byCell(error: unknown): never {
  for (const field of (error instanceof Refusal && error.problem.errors) || []) {
    if (field.location.includes('!')) field.message = `${field.location}：${field.message}`
  }
  throw error
}

// A survey on the renewal of an estate without an acceptance offers 早已完工.
const ratedEstateId = computed(() => (form.audience.type === 'estate' && questions.value.some((q) => q.overall) ? form.audience.id : ''))
const unfinished = useQuery(async () => {
  const id = ratedEstateId.value
  if (!id) return []
  const { estate, way } = await want(api.GET('/api/v1/staff/estates/{id}/page', { params: { path: { id } } }))
  return mayEnterFinished(way) ? [{ estate_id: id, name: estate.name, way }] : []
})
const offeredId = computed((): string => unfinished.data.value?.[0]?.estate_id ?? '') // kept days of others do not count
const finishedDays = computed(() => findDays(finished.value, offeredId.value))

const confirming = ref(false)
const check = useAction(async () => {
  if (!form.audience.id) throw new Refusal(422, 'invalid', '请先选择调查范围。')
  if (!form.title.trim()) throw new Refusal(422, 'invalid', '请填写标题。')
  if (!questions.value.length) throw new Refusal(422, 'invalid', '请先选择问卷内容，或者添加题目。')
  const typed = finished.value[offeredId.value]
  if (!finishedDays.value && (typed?.accepted_on || typed?.handed_over_on)) throw new Refusal(422, 'invalid', '早已完工的小区，验收日期和移交日期都要填写。')
  confirming.value = true
})
let draftId = '' // of a draft whose publication was refused: the next try publishes that one
async function publish() {
  if (finishedDays.value) {
    await saveFinished(writeTo(unfinished.data.value![0]!.way), offeredId.value, finishedDays.value)
    await unfinished.refresh() // a refused publication is tried again without the days
  }
  const body = { title: form.title, intro: form.intro, anonymous: form.anonymous, by_door: form.by_door && !form.anonymous, questions: questions.value, unit: unit.value, fairly_counts: form.fairly_counts, audience: form.audience, opens_at: form.opens_at, closes_at: form.closes_at }
  const saving = draftId
    ? api.PUT('/api/v1/staff/surveys/{id}', { params: { path: { id: draftId } }, body: body as never })
    : api.POST('/api/v1/staff/surveys', { body: body as never })
  const survey = await want(saving).catch(byNumber(questions.value))
  draftId = survey.id
  await want(api.POST('/api/v1/staff/surveys/{id}/publish', { params: { path: { id: survey.id } } }))
  kept.finish()
  await router.push('/surveys/' + survey.id)
}
</script>

<template>
  <LoadState :data="given.data.value" :failed="given.failed.value" @again="given.refresh">
    <PageHead title="发起问卷" :estate-id="estateId">
      <template #crumb><RouterLink to="/surveys">问卷</RouterLink> / 新建</template>
      <button class="go" @click="check.run">发布</button>
    </PageHead>
    <ActionNote :refused="check.refused.value" />
    <KeptNote :kept="kept" />
    <div :key="kept.turn" class="cols">
      <section class="card">
        <div class="form">
          <label class="w">问卷内容<select v-model="chosen"><option value="">自己出题</option><option v-for="t in given.data.value!.templates" :key="t.code" :value="t.code">{{ t.title }}{{ t.code === 'satisfaction_short' ? '（一页，推荐）' : '' }}</option></select></label>
          <label class="w">标题<input v-model="form.title" maxlength="100" /></label>
          <label class="w">卷首语<textarea v-model="form.intro" rows="2" maxlength="2000" placeholder="居民答题前看到的话（选填）" /></label>
          <div class="w form"><AudienceFields :model-value="form.audience" :own="given.data.value!.own" label="调查范围" @update:model-value="change({ audience: $event })" /></div>
          <DateField v-model="form.opens_at" time label="开始" />
          <DateField v-model="form.closes_at" time label="截止" />
          <div class="w ticks"><label><input v-model="form.anonymous" type="checkbox" /> 匿名（看不到谁答过，截止并录完后才有结果）</label><label v-if="!form.anonymous"><input v-model="form.by_door" type="checkbox" /> 可按房号导出（卷首告知居民）</label></div>
          <div v-if="middleGrades" class="w ticks"><label><input v-model="form.fairly_counts" type="checkbox" /> {{ middleGrades }}计入满意率</label></div>
          <template v-if="unfinished.data.value?.length">
            <p class="w"><b>早已完工</b>（选填）：填上日期，发布时一并登记。{{ FINISHED_EFFECT }}</p>
            <FinishedFields v-model="finished" :estates="unfinished.data.value" />
          </template>
          <ActionNote class="w" :refused="unfinished.failed.value" />
        </div>
        <p class="hint">发布后{{ startWords(form.opens_at) }}，{{ fullDayAndTime(form.closes_at) }} 截止。</p>
      </section>
      <section class="card">
        <QuestionEditor :key="form.template" :model-value="questions" :consent-use="consentUse" :is-anonymous="form.anonymous" @update:model-value="own = $event" />
        <p class="hint">也可以下载内置问卷的题目表格，在 Excel 里改好再选回来，它会替换上面的全部题目。</p>
        <div class="sheet">
          <button :disabled="table.busy.value || !template" @click="table.run">下载题目表格</button>
          <FileField :model-value="[]" single label="选择改好的表格" :accept="TABLE_FILES" @update:model-value="read.run" />
        </div>
        <ActionNote :refused="table.refused.value ?? read.refused.value" :done="read.done.value">换成您的题目了。</ActionNote>
        <ul v-if="unread.length" class="checks" aria-label="表格的提醒">
          <li v-for="w in unread" :key="w.location + w.message"><span class="tag wait">提醒</span><span>{{ w.location }}：{{ w.message }}</span></li>
        </ul>
      </section>
    </div>
    <PublishDialog v-if="confirming" :title="form.title" :audience="form.audience" :survey-unit="form.anonymous || unit === 'person' ? unit : undefined" :run="publish" @close="confirming = false">
      <p>{{ startWords(form.opens_at) }}，{{ fullDayAndTime(form.closes_at) }} 截止。</p>
      <p v-if="finishedDays">同时登记早已完工：{{ sayDays(finishedDays) }}。</p>
      <p v-if="consentUse">{{ consentUse }}</p>
      <ol><li v-for="block in blocksOf(questions)" :key="block[0].code">{{ headingOf(block) }}</li></ol>
    </PublishDialog>
  </LoadState>
</template>

<style scoped>
.cols { grid-template-columns: 1fr 1fr; }
.sheet { display: flex; gap: 12px; align-items: flex-end; margin-top: 8px; }
li { padding: 2px 0; }
</style>
