<script setup lang="ts">
import { ref } from 'vue'
import DateField from '../parts/DateField.vue'
import { dateOf, fullDay } from '../words'
import StepDialog from './StepDialog.vue'
import { setActualDay, type Project } from './writes'

const props = defineProps<{ project: Project }>()
const { planned, actual = '' } = props.project.dates.started ?? {}
const day = ref(actual)
</script>

<template>
  <StepDialog
    title="登记开工"
    deed="保存"
    :run="() => setActualDay(project, 'started', day)"
    :completion="project.completion"
    :supplies="['started']"
  >
    <DateField v-model="day" label="开工日期" :max="dateOf()" required />
    <p v-if="planned" class="soft w">计划{{ fullDay(planned) }}开工。</p>
  </StepDialog>
</template>
