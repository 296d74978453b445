<script setup lang="ts">
import { reactive } from 'vue'
import { api, want, type Schema } from '../api/client'
import FormDialog from '../parts/FormDialog.vue'
import { termsOf } from './terms'

// How much of each line of work is done.
const props = defineProps<{ project: Schema['StaffProjectBody'] }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const done = reactive(props.project.works.map((work) => (work.done_hundredths ? work.done_hundredths / 100 : '')))

async function store(): Promise<void> {
  const works = props.project.works.map((work, i) => ({ ...work, done_hundredths: Math.round(Number(done[i]) * 100) }))
  const params = { path: { id: props.project.id } }
  await want(api.PUT('/api/v1/staff/projects/{id}', { params, body: { ...termsOf(props.project), works } }))
  emit('stored')
}
</script>

<template>
  <FormDialog title="登记完成量" deed="保存" :keep="{ done }" :run="store" @close="$emit('close')">
    <label v-for="(work, i) in project.works" :key="i">
      {{ work.item }}（计划 {{ work.quantity_hundredths / 100 }} {{ work.unit }}）
      <input v-model.number="done[i]" type="number" min="0" step="0.01" />
    </label>
    <p class="hint w">不再实施的内容，请在“修改台账”中删除。</p>
  </FormDialog>
</template>
