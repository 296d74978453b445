<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { api, want } from '../api/client'
import DateField from '../parts/DateField.vue'
import { dateOf, fullDay } from '../words'
import PaidField from './PaidField.vue'
import StepDialog from './StepDialog.vue'
import { changeTerms, describePlan, setActualDay, toBasisPoints, type Project } from './writes'

// The works are finished: the day, a progress of 100 %, what is paid, and how much of each line was done. The plan's
// quantities are proposed, and stored only with the clerk's tick.
const props = defineProps<{ project: Project }>()
const ALL_DONE = 10_000
const day = ref(props.project.dates.finished?.actual ?? '')
const works = props.project.allowed?.includes('edit') ? props.project.works : []
const done = reactive(works.map((work) => (work.quantity_hundredths || work.done_hundredths || 0) / 100 || ''))
const paid = ref<number | ''>('')

const supplies = computed((): string[] => {
  const closesLines = works.length > 0 && works.every((work, i) => !work.quantity_hundredths || Number(done[i]) > 0)
  return ['finished', 'works_done', ...(closesLines ? ['works_at_zero'] : [])]
})

async function store(): Promise<void> {
  const { id, works_done_bp: progress } = props.project
  await setActualDay(props.project, 'finished', day.value)
  if (works.length) {
    const lines = works.map((work, i) => ({ ...work, done_hundredths: Math.round(Number(done[i]) * 100) }))
    await changeTerms(props.project, { works: lines })
  }
  const paid_bp = toBasisPoints(paid.value)
  if (progress === ALL_DONE && paid_bp === undefined) return
  // The report is today's, because the progress follows the latest one.
  const body = { on: dateOf(), works_done_bp: ALL_DONE, paid_bp, text: `工程于${fullDay(day.value)}完工。` }
  await want(api.POST('/api/v1/staff/projects/{id}/reports', { params: { path: { id } }, body }))
}
const typed = { day, done, paid }
</script>

<template>
  <StepDialog
    title="登记完工"
    deed="保存"
    :keep="typed"
    :run="store"
    :completion="project.completion"
    :supplies="supplies"
  >
    <DateField v-model="day" label="完工日期" :min="project.dates.started?.actual" :max="dateOf()" required />
    <PaidField v-model="paid" :project="project" />
    <p class="soft w">
      保存后，工程进度记为 100%。
      <template v-if="works.length">下面先按计划填了完成量，与实际不符的请改正。</template>
      <template v-else-if="project.works.length">各项完成量由街道或社区登记。</template>
    </p>
    <label v-for="(work, i) in works" :key="i">
      {{ work.item }}（{{ describePlan(work)
      }}<template v-if="work.done_hundredths">，上次登记 {{ work.done_hundredths / 100 }}</template
      >）
      <input v-model.number="done[i]" type="number" min="0" step="0.01" :required="!!work.quantity_hundredths" />
    </label>
    <p v-if="works.length" class="ticks w">
      <label class="w"><input type="checkbox" required /> 以上完成量已经核对，与实际相符</label>
    </p>
  </StepDialog>
</template>
