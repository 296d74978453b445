<script setup lang="ts">
import { computed } from 'vue'
import { doneOf, nameDone, useProjectEdit, withDone } from './edit'
import StepDialog from './StepDialog.vue'
import { changeTerms, describePlan, type Project } from './writes'

// How much of each line of work is done. asked: the gap that it was opened for.
const props = defineProps<{ project: Project; asked?: string }>()
const edit = useProjectEdit(
  () => props.project,
  ({ works }) => doneOf(works, (work) => work.done_hundredths),
)
const { form } = edit
const lines = computed(() => withDone(edit.record.works, form))
const supplies = computed((): string[] =>
  lines.value.every((work) => !work.quantity_hundredths || work.done_hundredths) ? ['works_at_zero'] : [],
)

const store = (): Promise<void> => changeTerms(edit, { works: lines.value })
</script>

<template>
  <StepDialog
    title="登记完成量"
    deed="保存"
    :keep="form"
    :edit="edit"
    :run="store"
    :completion="project.completion"
    :supplies="supplies"
  >
    <label v-for="(work, i) in lines" :key="i">
      {{ work.item }}（{{ describePlan(work) }}）
      <input
        v-model.number="form[nameDone(lines, i)]"
        type="number"
        min="0"
        step="0.01"
        :required="!!asked && !!work.quantity_hundredths"
      />
    </label>
    <p class="hint w">不再实施的内容，请在“修改台账”中删除。</p>
  </StepDialog>
</template>
