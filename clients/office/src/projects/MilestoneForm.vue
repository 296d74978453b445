<script setup lang="ts">
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { CODES } from '../words'
import { mayPlan } from './cells'
import { daysOf, useProjectEdit } from './edit'
import { setDates, type Project } from './writes'

// The planned and actual days before the works. The later ones are cells of the card.
const props = defineProps<{ project: Project }>()
const NAMES = ['set_up', 'approved', 'tendered']
const edit = useProjectEdit(
  () => props.project,
  (project) => daysOf(project, NAMES),
)
const { form } = edit
</script>

<template>
  <FormDialog title="立项、批复和招标日期" deed="保存" :keep="form" :edit="edit" :run="() => setDates(edit, form)">
    <template v-for="name in NAMES" :key="name">
      <DateField
        v-model="form['planned_' + name]"
        :label="'计划' + CODES.milestone[name]"
        :disabled="!mayPlan(project, name)"
      />
      <DateField v-model="form['actual_' + name]" :label="'实际' + CODES.milestone[name]" />
    </template>
  </FormDialog>
</template>
