<script setup lang="ts">
import { computed, reactive, ref, watchEffect } from 'vue'
import { want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import { Refusal } from '../api/refusal'
import { useEdit } from '../drafts/useEdit'
import FileField from '../parts/FileField.vue'
import FileLinks from '../parts/FileLinks.vue'
import StepDialog from '../projects/StepDialog.vue'
import { CODES } from '../words'

// 摸底 in one form: the year of completion, and each of the policy's conditions with what was found on the spot.
type Finding = Schema['ProjectsNewFinding']
const props = defineProps<{ estate: Schema['StaffCandidateBody'] }>()
defineEmits<{ close: [] }>()
const params = { path: { id: props.estate.estate_id } }

const ANSWERS = { yes: '是', no: '不是', unknown: '未排查' }
const listConditions = (estate: Schema['StaffCandidateBody']) =>
  estate.conditions!.filter((condition) => condition.aspect !== 'built_before')
const edit = useEdit(
  () => props.estate,
  (estate) => ({
    year: estate.built_year ?? ('' as const),
    basis: '',
    rows: listConditions(estate).map(({ aspect, name, answer, words = '' }) => ({ id: aspect, name, answer, words })),
  }),
  { labels: { year: '建成年份', basis: '排查依据', words: '具体情况' }, values: { answer: ANSWERS } },
)
const { form } = edit
const { rows } = form
const conditions = computed(() => listConditions(edit.record))
const files = reactive(rows.map((): File[] => []))
const storedYear = ref<number | ''>('') // the year is a write of its own, and may be stored before the findings are
watchEffect(() => (storedYear.value = edit.record.built_year ?? ''))

const favourable = (i: number) => (conditions.value[i]!.excludes ? 'no' : 'yes')
const isAgainst = (i: number): boolean => rows[i]!.answer !== 'unknown' && rows[i]!.answer !== favourable(i)
const unanswered = computed((): number[] => [...rows.keys()].filter((i) => rows[i]!.answer === 'unknown'))
const isTooNew = computed((): boolean => Number(form.year) > props.estate.built_until)
function answerRest(): void {
  for (const i of unanswered.value) rows[i]!.answer = favourable(i)
}

const changed = computed((): number[] =>
  [...conditions.value.keys()].filter((i) => {
    const { answer, words = '' } = conditions.value[i]!
    return rows[i]!.answer !== answer || rows[i]!.words !== words || files[i]!.length > 0
  }),
)

/** A row's own words; the form's basis where it has none, or only those of its former answer. */
function wordsOf(i: number): string {
  const isOutdated = rows[i]!.answer !== conditions.value[i]!.answer && rows[i]!.words === conditions.value[i]!.words
  return (!isOutdated && rows[i]!.words.trim()) || form.basis.trim()
}
const isFirstTime = computed((): boolean => conditions.value.every((condition) => !condition.found_at))
const needsBasis = computed(
  () =>
    isFirstTime.value ||
    form.year !== storedYear.value ||
    changed.value.some((i) => rows[i]!.answer !== 'unknown' && !wordsOf(i)),
)

/** The server stores nothing of a condition that is 未排查. */
function wouldBeLost(i: number): boolean {
  const { answer, words } = rows[i]!
  return answer === 'unknown' && (files[i]!.length > 0 || (words !== '' && words !== conditions.value[i]!.words))
}

async function store(): Promise<void> {
  const lost = conditions.value.find((_, i) => wouldBeLost(i))
  if (lost) throw new Refusal(422, 'invalid', `“${lost.name}”写了说明或传了照片，请选择“是”或“不是”。`)
  if (form.year !== '' && form.year !== storedYear.value) {
    const body = { built_year: form.year, reason: form.basis }
    await want(edit.PATCH('/api/v1/staff/estates/{id}', { params, body }))
    storedYear.value = body.built_year
  }
  const findings: Finding[] = []
  for (const i of changed.value) {
    const { aspect, file_ids: stored } = conditions.value[i]!
    const file_ids = [...new Set([...stored, ...(await uploadFiles(files[i]!))])]
    findings.push({ aspect: aspect as Finding['aspect'], answer: rows[i]!.answer, words: wordsOf(i), file_ids })
  }
  if (findings.length) await want(edit.PUT('/api/v1/staff/estates/{id}/findings', { params, body: { findings } }))
}
const pathOf = (aspect: string, file: string): string =>
  `/api/v1/staff/estates/${props.estate.estate_id}/findings/${aspect}/files/${file}`
</script>

<template>
  <StepDialog :title="'摸底排查：' + CODES.eligibility[estate.verdict]" deed="保存" :edit="edit" :keep="form" :run="store" @close="$emit('close')">
    <label>建成年份<input v-model.number="form.year" type="number" min="1800" max="2100" required /></label>
    <label>排查依据<input v-model="form.basis" :required="needsBasis" maxlength="200" placeholder="例如：房屋档案，入户排查" /></label>
    <p v-if="isTooNew" class="told late w" role="status">{{ form.year }} 年建成的不符合条件：须在 {{ estate.built_until }} 年底以前建成。县级可以先行通过，或者放宽年份。</p>
    <p v-if="unanswered.length" class="w">
      <button type="button" @click="answerRest">{{ unanswered.length < rows.length ? '其余各项' : '各项' }}都符合改造条件</button>
      <small class="soft"> 条件选“是”，排除情形选“不是”，可再逐项改。</small>
    </p>
    <div class="w">
      <template v-for="(condition, i) in conditions" :key="condition.aspect">
        <h3 v-if="condition.excludes !== conditions[i - 1]?.excludes">{{ condition.excludes ? '排除情形，须都没有' : '改造条件，须都具备' }}</h3>
        <div class="condition">
          <details>
            <summary>
              {{ condition.name }}
              <b v-if="isAgainst(i)" class="late">因这一项{{ condition.excludes ? '不在改造范围' : '不符合条件' }}</b>
              <small v-else class="soft">{{ condition.words || '说明和照片' }}</small>
            </summary>
            <label>具体情况（{{ condition.why }}）<input v-model="rows[i]!.words" maxlength="500" /></label>
            <FileField v-model="files[i]!" label="照片" />
            <FileLinks :paths="condition.file_ids.map((file) => pathOf(condition.aspect, file))" words="查看照片" />
          </details>
          <div class="answers" role="radiogroup" :aria-label="condition.name">
            <label v-for="(words, answer) in ANSWERS" :key="answer"><input v-model="rows[i]!.answer" type="radio" :name="condition.aspect" :value="answer" />{{ words }}</label>
          </div>
        </div>
      </template>
    </div>
  </StepDialog>
</template>

<style scoped>
h3 {
  margin: 0 0 2px;
  font-size: 13px;
}
.condition + h3 {
  margin-top: 8px;
}
.condition {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 12px;
  align-items: baseline;
  padding: 3px 0;
  border-top: 1px solid var(--line);
}
.answers {
  display: flex;
  gap: 12px;
}
.answers label {
  color: var(--ink);
  white-space: nowrap;
}
.answers input {
  display: inline;
  width: auto;
  margin: 0 3px 0 0;
}
</style>
