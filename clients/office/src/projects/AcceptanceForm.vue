<script setup lang="ts">
import { computed, ref } from 'vue'
import { want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import { Refusal } from '../api/refusal'
import { may } from '../board/board'
import ChoiceBar from '../parts/ChoiceBar.vue'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import { readNames } from '../parts/nameList'
import NamesInput from '../parts/NamesInput.vue'
import { CODES, dateOf } from '../words'
import { useProjectEdit } from './edit'
import StepDialog from './StepDialog.vue'
import { addPaper, toParams, type Project } from './writes'

// The acceptance, the report to the county and the handover, as far as they have happened.
const props = defineProps<{ project: Project }>()
const edit = useProjectEdit(
  () => props.project,
  ({ dates, result = '' as 'qualified', opinion = '', reported_on = '', receiver = '', representatives }) => ({
    actual_accepted: dates.accepted?.actual ?? '',
    result,
    opinion,
    reported_on,
    actual_handed_over: dates.handed_over?.actual ?? '',
    receiver,
    review: {
      attendance: 'unchanged' as 'unchanged' | 'some' | 'none',
      names: representatives?.names?.join('、') ?? '',
      verdict: representatives?.verdict ?? ('' as const),
      remarks: representatives?.opinion ?? '',
    },
  }),
)
const { form } = edit
const { review } = form
const asksHandover = computed((): boolean => form.result !== 'to_rectify' || !!edit.record.dates.handed_over?.actual)

// The representatives are sent only when the clerk says whether any took part, so another save leaves them as they are.
const stored = computed(() => edit.record.representatives)
const names = computed((): string[] => readNames(review.names).names)

function readReview(): Schema['ProjectsNewReview'] | undefined {
  if (review.attendance === 'none') return { names: [] }
  if (review.attendance !== 'some') return undefined
  return { names: names.value, verdict: review.verdict || undefined, opinion: review.remarks.trim() }
}

// The papers can be printed only once the acceptance is stored, so the form does not require them.
const report = ref<File[]>([])
const record = ref<File[]>([])

async function store() {
  const { actual_accepted: on, actual_handed_over: handed_over_on, result, opinion, reported_on, receiver } = form
  if (!result) throw new Refusal(422, 'invalid', '请选择验收的结论。')
  const typed = { on, result, opinion, reported_on, ...(asksHandover.value && { handed_over_on, receiver }) }
  const given = Object.fromEntries(Object.entries(typed).filter(([, value]) => value !== '')) as typeof typed
  const body = { ...given, representatives: readReview() }
  const { representatives } = await want(edit.PUT('/api/v1/staff/projects/{id}/acceptance', { params: toParams(props.project), body }))
  // Representatives sign the report, so it is presumed to name them unless none took part.
  const readers = representatives?.count === 0 ? 'all' : 'office'
  if (report.value.length) await addPaper(props.project, { kind: 'acceptance_report', on: form.actual_accepted, readers, file_ids: await uploadFiles(report.value) })
  report.value = [] // a second try does not file it again
  if (asksHandover.value && record.value.length) await addPaper(props.project, { kind: 'handover_record', on: form.actual_handed_over, readers: 'all', file_ids: await uploadFiles(record.value) })
}
</script>

<template>
  <StepDialog title="登记验收和移交" deed="保存" :keep="form" :edit="edit" :run="store">
    <h3 class="w">验收</h3>
    <DateField v-model="form.actual_accepted" label="验收日期" :max="dateOf()" required />
    <div class="result soft"><span data-required>结论</span><ChoiceBar v-model="form.result" label="结论" :choices="CODES.acceptance_result" /></div>
    <FileField v-model="report" label="验收报告" />
    <DateField v-model="form.reported_on" label="报县政府办公室日期（还没报就空着）" :max="dateOf()" />
    <details class="w">
      <summary>居民代表和验收意见 <small class="soft">选填，以后也能补</small></summary>
      <div class="form">
        <label v-if="may('person.reveal')" class="w">
          居民参与
          <select v-model="review.attendance">
            <option value="unchanged">{{ stored ? '不改动：' + stored.summary : '还不清楚，以后补登' }}</option>
            <option value="some">有居民代表参加这次验收</option>
            <option value="none">没有居民代表参加这次验收</option>
          </select>
        </label>
        <p v-else class="w soft">居民代表及其意见由街道或社区登记。</p>
        <template v-if="review.attendance === 'some'">
          <label>代表姓名（用顿号分开，已填 {{ names.length }} 位）<NamesInput v-model="review.names" required autocomplete="off" /></label>
          <label>
            总体意见（和人数一起向居民公开）
            <select v-model="review.verdict" required>
              <option value="" disabled>请选择</option>
              <option v-for="(words, verdict) in CODES.review_verdict" :key="verdict" :value="verdict">{{ words }}</option>
            </select>
          </label>
          <label class="w">具体意见（和姓名一样，只有街道和社区能看到）<textarea v-model="review.remarks" rows="2" maxlength="1000" /></label>
        </template>
        <label class="w">验收意见<textarea v-model="form.opinion" rows="2" maxlength="2000" placeholder="部门和县级也能看到，请不要写居民姓名" /></label>
      </div>
    </details>
    <template v-if="asksHandover">
      <h3 class="w">移交</h3>
      <DateField v-model="form.actual_handed_over" label="移交街道日期（还没移交就空着）" :max="dateOf()" :required="record.length > 0" />
      <label>接收人<input v-model="form.receiver" maxlength="100" /></label>
      <FileField v-model="record" class="w" label="移交记录" />
    </template>
    <p class="w soft">还没有验收报告、移交记录的，保存后可以打印，签字后再传。</p>
  </StepDialog>
</template>

<style scoped>
h3 { padding-top: 8px; border-top: 1px solid var(--line); font-size: 16px; }
summary { color: var(--brand); }
.result { display: grid; font-size: 13px; }
.result :deep(button) { flex: 1; }
</style>
