<script setup lang="ts">
import { reactive, ref } from 'vue'
import type { Schema } from '../api/client'
import DateTimeField from '../parts/DateTimeField.vue'
import FormDialog from '../parts/FormDialog.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import CorrectionHistory from './CorrectionHistory.vue'

const props = defineProps<{
  id: string
  title: string
  record: Schema['StaffCorrectableRecord']
  run: (body: Schema['StaffCorrectedValues']) => Promise<unknown>
}>()
defineEmits<{ close: [] }>()
const LONGEST_LINE = 200 // characters; a longer text gets several lines
const { fields } = props.record
const typed = reactive(Object.fromEntries(fields.map((field) => [field.name, field.value])))
const reason = ref('')
const kept = { typed, reason }

// Only changed fields are sent, so that a colleague's correction of another one stays.
function save() {
  const changed = fields.filter((field) => typed[field.name] !== field.value)
  return props.run({ values: Object.fromEntries(changed.map((f) => [f.name, typed[f.name]!])), reason: reason.value })
}
</script>

<template>
  <ModalDialog v-if="record.final" :title="title" @close="$emit('close')">
    <p class="told">{{ record.final }}。</p>
    <CorrectionHistory :history="record.history" />
    <p class="ends"><button @click="$emit('close')">返回</button></p>
  </ModalDialog>
  <FormDialog v-else :title="title" deed="保存更正" :run="save" :keep="kept" :keep-for="id" @close="$emit('close')">
    <template v-for="f in fields" :key="f.name">
      <DateTimeField v-if="f.input === 'instant'" v-model="typed[f.name]!" :label="f.label" />
      <label v-else-if="f.choices">
        {{ f.label }}
        <select v-model="typed[f.name]">
          <option v-for="choice in f.choices" :key="choice.value" :value="choice.value">{{ choice.label }}</option>
        </select>
      </label>
      <label v-else-if="(f.max_length ?? 0) > LONGEST_LINE" class="w">
        {{ f.label }}
        <textarea v-model="typed[f.name]" rows="2" :required="f.required" :maxlength="f.max_length" />
      </label>
      <label v-else>
        {{ f.label }}
        <input v-model="typed[f.name]" :type="f.input" :required="f.required" :maxlength="f.max_length" />
      </label>
    </template>
    <label class="w">更正原因<input v-model="reason" required maxlength="200" /></label>
    <p v-if="record.note" class="hint w">{{ record.note }}</p>
    <CorrectionHistory class="w" :history="record.history" />
  </FormDialog>
</template>
