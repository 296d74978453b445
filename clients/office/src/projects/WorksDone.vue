<script setup lang="ts">
import { computed, reactive } from 'vue'
import StepDialog from './StepDialog.vue'
import { changeTerms, describePlan, type Project } from './writes'

// How much of each line of work is done. asked: the gap that it was opened for.
const props = defineProps<{ project: Project; asked?: string }>()
const done = reactive(props.project.works.map((work) => (work.done_hundredths ? work.done_hundredths / 100 : '')))
const supplies = computed((): string[] =>
  props.project.works.every((work, i) => !work.quantity_hundredths || Number(done[i]) > 0) ? ['works_at_zero'] : [],
)

async function store(): Promise<void> {
  const works = props.project.works.map((work, i) => ({ ...work, done_hundredths: Math.round(Number(done[i]) * 100) }))
  await changeTerms(props.project, { works })
}
</script>

<template>
  <StepDialog
    title="登记完成量"
    deed="保存"
    :keep="{ done }"
    :run="store"
    :completion="project.completion"
    :supplies="supplies"
  >
    <label v-for="(work, i) in project.works" :key="i">
      {{ work.item }}（{{ describePlan(work) }}）
      <input
        v-model.number="done[i]"
        type="number"
        min="0"
        step="0.01"
        :required="!!asked && !!work.quantity_hundredths"
      />
    </label>
    <p class="hint w">不再实施的内容，请在“修改台账”中删除。</p>
  </StepDialog>
</template>
