<script setup lang="ts">
import DateField from '../parts/DateField.vue'
import { dateOf, fullDay } from '../words'
import { useProjectEdit } from './edit'
import StepDialog from './StepDialog.vue'
import { setActualDay, type Project } from './writes'

const props = defineProps<{ project: Project }>()
const planned = props.project.dates.started?.planned
const edit = useProjectEdit(
  () => props.project,
  ({ dates }) => ({ actual_started: dates.started?.actual ?? '' }),
)
const { form } = edit
</script>

<template>
  <StepDialog
    title="登记开工"
    deed="保存"
    :edit="edit"
    :run="() => setActualDay(edit, 'started', form.actual_started)"
    :completion="project.completion"
    :supplies="['started']"
  >
    <DateField v-model="form.actual_started" label="开工日期" :max="dateOf()" required />
    <p v-if="planned" class="soft w">计划{{ fullDay(planned) }}开工。</p>
  </StepDialog>
</template>
