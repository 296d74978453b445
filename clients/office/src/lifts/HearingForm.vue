<script setup lang="ts">
import { reactive } from 'vue'
import { api, want } from '../api/client'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { dateOf } from '../words'
import type { Share } from './terms'

// What a neighbour whom the lift affects has said.
const props = defineProps<{ id: string; homes: Share[] }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const form = reactive({ property_id: '', heard_on: dateOf(), text: '' })
async function store() {
  const body = { ...form, property_id: form.property_id || undefined }
  await want(api.POST('/api/v1/staff/lift-plans/{id}/hearings', { params: { path: { id: props.id } }, body }))
  emit('stored')
}
</script>

<template>
  <FormDialog title="登记意见" deed="登记" :keep="form" :keep-for="id" :run="store" @close="$emit('close')">
    <p class="w soft">低层和受影响的住户，要当面听取意见。</p>
    <label>
      哪一户
      <select v-model="form.property_id">
        <option value="">其他邻居</option>
        <option v-for="h in homes" :key="h.property_id" :value="h.property_id">{{ h.label }}</option>
      </select>
    </label>
    <DateField v-model="form.heard_on" label="日期" required />
    <label class="w">意见及答复<textarea v-model="form.text" rows="3" required maxlength="2000" /></label>
  </FormDialog>
</template>
