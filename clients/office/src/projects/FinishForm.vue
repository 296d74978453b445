<script setup lang="ts">
import { computed, ref } from 'vue'
import DateField from '../parts/DateField.vue'
import { dateOf, fullDay } from '../words'
import { doneOf, nameDone, useProjectEdit, withDone } from './edit'
import PaidField from './PaidField.vue'
import StepDialog from './StepDialog.vue'
import { addReport, allows, changeTerms, describePlan, setDates, toBasisPoints, type Project } from './writes'

// The works are finished: the day, a progress of 100 %, what is paid, and how much of each line was done. The plan's
// quantities are proposed, and stored only with the clerk's tick.
const props = defineProps<{ project: Project }>()
const ALL_DONE = 10_000
const entersWorks = allows(props.project, 'edit')
const edit = useProjectEdit(
  () => props.project,
  ({ dates, works }) => ({
    actual_finished: dates.finished?.actual ?? '',
    done: doneOf(entersWorks ? works : [], (work) => work.done_hundredths),
  }),
)
const { form } = edit
const works = computed(() => (entersWorks ? edit.record.works : []))
form.done = doneOf(works.value, (work) => work.quantity_hundredths || work.done_hundredths)
const paid = ref<number | ''>('')

async function store(): Promise<void> {
  const day = form.actual_finished
  await setDates(edit, { actual_finished: day })
  if (works.value.length) await changeTerms(edit, { works: withDone(works.value, form.done) })
  const paid_bp = toBasisPoints(paid.value)
  if (edit.record.works_done_bp === ALL_DONE && paid_bp === undefined) return
  // The report is today's, because the progress follows the latest one.
  await addReport(edit, { on: dateOf(), works_done_bp: ALL_DONE, paid_bp, text: `工程于${fullDay(day)}完工。` })
}
const typed = { form, paid }
</script>

<template>
  <StepDialog title="登记完工" deed="保存" :keep="typed" :edit="edit" :run="store">
    <DateField
      v-model="form.actual_finished"
      label="完工日期"
      :min="project.dates.started?.actual"
      :max="dateOf()"
      required
    />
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
      <input
        v-model.number="form.done[nameDone(works, i)]"
        type="number"
        min="0"
        step="0.01"
        :required="!!work.quantity_hundredths"
      />
    </label>
    <p v-if="works.length" class="ticks w">
      <label class="w"><input type="checkbox" required /> 以上完成量已经核对，与实际相符</label>
    </p>
  </StepDialog>
</template>
