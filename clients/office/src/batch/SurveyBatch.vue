<script setup lang="ts">
import { reactive, ref } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import type { BoardItem } from '../board/board'
import { daysAhead } from '../motions/draft'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import { FINISHED_EFFECT, mayEnterFinished, type DaysByEstate } from '../projects/finished'
import FinishedFields from '../projects/FinishedFields.vue'
import BatchDialog from './BatchDialog.vue'
import PrintBatch from './PrintBatch.vue'
import { newSurveyBatch } from './surveys'

const props = defineProps<{ estates: BoardItem[] }>()

const SURVEY_DAYS = 14
const form = reactive({ closes_at: daysAhead(SURVEY_DAYS, '18:00'), fairly_counts: false })
// An estate that was surveyed before has the board's own button for 早已完工.
const unfinished = props.estates.filter((row) => mayEnterFinished(row) && !row.survey && !row.satisfaction)
const finished = ref<DaysByEstate>({})
const typed = { form, finished }
// Days that were kept from an earlier visit count only for the estates that the form shows.
const batch = newSurveyBatch(form, () =>
  Object.fromEntries(unfinished.map(({ estate_id: id }) => [id, finished.value[id]])),
)
const now = new Date().toISOString()

const { data: template, failed } = useQuery(async () => {
  const { items } = await want(api.GET('/api/v1/staff/survey-templates'))
  return items.find(({ code }) => code === 'satisfaction_short')
})
</script>

<template>
  <BatchDialog
    title="发起满意度调查"
    deed="发布"
    hint="只发布勾选的小区，发布后居民马上可以填。"
    done-hint="请打印公告，贴到各单元门口。"
    :estates="estates"
    :batch="batch"
    :keep="typed"
  >
    <ol class="w" aria-label="题目">
      <li v-for="question in template?.questions" :key="question.code">{{ question.label }}</li>
    </ol>
    <ActionNote class="w" :refused="failed" />
    <DateField v-model="form.closes_at" class="w" label="截止" time required :min="now" />
    <div class="w ticks">
      <label><input v-model="form.fairly_counts" type="checkbox" /> “基本满意”计入满意率</label>
    </div>
    <p class="w soft">一户一份，不匿名，问卷上写明会按门牌查看。要匿名或改题目，请到“问卷”里发起。</p>
    <template v-if="unfinished.length">
      <p class="w"><b>早已完工</b>（选填）：填上日期，发布时一并登记。{{ FINISHED_EFFECT }}</p>
      <FinishedFields v-model="finished" :estates="unfinished" />
    </template>
    <template #after="{ done }">
      <PrintBatch paper="notices" :estates="done" />
      <PrintBatch paper="questionnaires" :estates="done" />
    </template>
  </BatchDialog>
</template>
