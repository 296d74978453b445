<script setup lang="ts">
import { reactive, ref } from 'vue'
import CorrectButton from '../corrections/CorrectButton.vue'
import { api, want, type Schema } from '../api/client'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { dateOf, day } from '../words'

// Neighbours whom the lift affects, and what they said.
const props = defineProps<{ id: string; homes: Schema['LiftHomeStateBody'][]; hearings: Schema['StaffHearingBody'][] }>()
const emit = defineEmits<{ changed: [] }>()
const params = { path: { id: props.id } }
const writing = ref(false)
const form = reactive({ property_id: '', heard_on: dateOf(), text: '' })
async function store() {
  const { property_id, ...rest } = form
  await want(api.POST('/api/v1/staff/lift-plans/{id}/hearings', { params, body: { ...rest, ...(property_id && { property_id }) } }))
  form.text = ''
  emit('changed')
}
</script>

<template>
  <section class="card">
    <h2>意见征询记录 <small>{{ hearings.length }} 次</small><button class="link note" @click="writing = true">登记意见</button></h2>
    <p v-if="!hearings.length" class="soft">低层和受影响的住户，要当面听取意见。</p>
    <p v-for="h in hearings" :key="h.id">{{ day(h.heard_on) }}　{{ h.label || '其他邻居' }}：{{ h.text }}<CorrectButton :id="h.id" of="lift-hearings" :name="h.text" @corrected="$emit('changed')" /></p>
    <FormDialog v-if="writing" title="登记意见" deed="登记" :keep="form" :keep-for="id" :run="store" @close="writing = false">
      <label>哪一户<select v-model="form.property_id"><option value="">其他邻居</option><option v-for="h in homes" :key="h.property_id" :value="h.property_id">{{ h.label }}</option></select></label>
      <DateField v-model="form.heard_on" label="日期" required />
      <label class="w">意见及答复<textarea v-model="form.text" rows="3" required maxlength="2000" /></label>
    </FormDialog>
  </section>
</template>

<style scoped>
.note { margin-left: auto; font-size: 13px; font-weight: 400; }
</style>
