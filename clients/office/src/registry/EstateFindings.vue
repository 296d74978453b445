<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import { Refusal } from '../api/refusal'
import FileField from '../parts/FileField.vue'
import FileLinks from '../parts/FileLinks.vue'
import FormDialog from '../parts/FormDialog.vue'
import { CODES } from '../words'

// 摸底 in one form: the year of completion, and each of the policy's conditions with what was found on the spot.
type Finding = Schema['StaffFindingRequest']
const props = defineProps<{ estate: Schema['StaffCandidateBody'] }>()
defineEmits<{ close: [] }>()
const params = { path: { id: props.estate.estate_id } }

const conditions = props.estate.conditions!.filter((condition) => condition.aspect !== 'built_before')
const rows = reactive(conditions.map(({ answer, words = '' }) => ({ answer, words })))
const files = reactive(conditions.map((): File[] => []))
const year = ref<number | ''>(props.estate.built_year ?? '')
const storedYear = ref(year.value)
const basis = ref('')

const changed = computed((): number[] =>
  [...conditions.keys()].filter((i) => {
    const { answer, words = '' } = conditions[i]!
    return rows[i]!.answer !== answer || rows[i]!.words !== words || files[i]!.length > 0
  }),
)

/** A row's own words; the form's basis where it has none, or only those of its former answer. */
function wordsOf(i: number): string {
  const isOutdated = rows[i]!.answer !== conditions[i]!.answer && rows[i]!.words === conditions[i]!.words
  return (!isOutdated && rows[i]!.words.trim()) || basis.value.trim()
}
const needsBasis = computed(
  () => year.value !== storedYear.value || changed.value.some((i) => rows[i]!.answer !== 'unknown' && !wordsOf(i)),
)

/** The server stores nothing of a condition that is 未排查. */
function wouldBeLost(i: number): boolean {
  const { answer, words } = rows[i]!
  return answer === 'unknown' && (files[i]!.length > 0 || (words !== '' && words !== conditions[i]!.words))
}

async function store(): Promise<void> {
  const unanswered = conditions.find((_, i) => wouldBeLost(i))
  if (unanswered) throw new Refusal(422, 'invalid', `“${unanswered.name}”写了说明或传了照片，请选择“是”或“不是”。`)
  if (year.value !== '' && year.value !== storedYear.value) {
    await want(api.PATCH('/api/v1/staff/estates/{id}', { params, body: { built_year: year.value, reason: basis.value } }))
    storedYear.value = year.value
  }
  const findings: Finding[] = []
  for (const i of changed.value) {
    const { aspect, file_ids: stored } = conditions[i]!
    const file_ids = [...stored, ...(await uploadFiles(files[i]!))]
    findings.push({ aspect: aspect as Finding['aspect'], answer: rows[i]!.answer, words: wordsOf(i), file_ids })
  }
  if (findings.length) await want(api.PUT('/api/v1/staff/estates/{id}/findings', { params, body: { findings } }))
}
const pathOf = (aspect: string, file: string): string =>
  `/api/v1/staff/estates/${props.estate.estate_id}/findings/${aspect}/files/${file}`
const typed = { rows, year, basis }
</script>

<template>
  <FormDialog :title="'摸底排查：' + CODES.eligibility[estate.verdict]" deed="保存" :keep="typed" :run="store" @close="$emit('close')">
    <label>建成年份<input v-model.number="year" type="number" min="1800" max="2100" required /></label>
    <label>排查依据<input v-model="basis" :required="needsBasis" maxlength="200" placeholder="例如：房屋档案，入户排查" /></label>
    <div class="w">
      <div v-for="(condition, i) in conditions" :key="condition.aspect" class="condition">
        <details>
          <summary>{{ condition.name }} <small class="soft">{{ condition.words || '说明和照片' }}</small></summary>
          <label>具体情况（{{ condition.why }}）<input v-model="rows[i]!.words" maxlength="500" /></label>
          <FileField v-model="files[i]!" label="照片" />
          <FileLinks :paths="condition.file_ids.map((file) => pathOf(condition.aspect, file))" words="查看照片" />
        </details>
        <select v-model="rows[i]!.answer" class="in" :aria-label="condition.name">
          <option value="unknown">未排查</option>
          <option value="yes">是</option>
          <option value="no">不是</option>
        </select>
      </div>
    </div>
  </FormDialog>
</template>

<style scoped>
.condition {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 100px;
  gap: 12px;
  align-items: baseline;
  padding: 2px 0;
  border-top: 1px solid var(--line);
}
.condition select {
  margin: 0;
  padding: 4px 8px;
}
summary {
  cursor: pointer;
}
</style>
