<script setup lang="ts">
import { reactive, ref } from 'vue'
import type { Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import ChoicesField from './ChoicesField.vue'
import CorrectionHistory from './CorrectionHistory.vue'
import StoredFiles from './StoredFiles.vue'

const props = defineProps<{
  id: string
  title: string
  record: Schema['StaffCorrectableRecord']
  pathOf: (file: string) => string
  run: (body: Schema['StaffCorrectedValues']) => Promise<unknown>
}>()
defineEmits<{ close: [] }>()
const LONGEST_LINE = 200 // characters; a longer text gets several lines
const { fields } = props.record
const typed = reactive(Object.fromEntries(fields.map((field) => [field.name, field.value])))
const reason = ref('')
const added = reactive<Record<string, File[]>>({})
const withdraw = ref(false)
const kept = { typed, reason, withdraw }

// Only changed fields are sent, so that a colleague's correction of another one stays.
async function save() {
  if (withdraw.value) return props.run({ withdraw: true, reason: reason.value })
  const values: Record<string, string> = {}
  for (const { name, value } of fields) {
    const now = [typed[name], ...(await uploadFiles(added[name] ?? []))].join(' ')
    if (now !== value) values[name] = now
  }
  return props.run({ values, reason: reason.value })
}
</script>

<template>
  <ModalDialog v-if="record.final" :title="title" @close="$emit('close')">
    <p class="told">{{ record.final }}。</p>
    <CorrectionHistory :history="record.history" :path-of="pathOf" tall />
    <p class="ends"><button @click="$emit('close')">返回</button></p>
  </ModalDialog>
  <FormDialog
    v-else
    :title="title"
    :deed="withdraw ? '确认撤销' : '保存更正'"
    :run="save"
    :keep="kept"
    :keep-for="id"
    @close="$emit('close')"
  >
    <p v-if="record.withdrawal || withdraw" class="w ticks">
      <label><input v-model="withdraw" type="checkbox" /> 整条误登，撤销这条记录</label>
    </p>
    <template v-for="f in withdraw ? [] : fields" :key="f.name">
      <DateField v-if="f.input === 'instant'" v-model="typed[f.name]!" :label="f.label" time />
      <DateField v-else-if="f.input === 'date'" v-model="typed[f.name]!" :label="f.label" :required="f.required" />
      <StoredFiles
        v-else-if="f.input === 'files'"
        v-model="typed[f.name]!"
        v-model:added="added[f.name]"
        :field="f"
        :path-of="pathOf"
      />
      <ChoicesField v-else-if="f.input === 'choices'" v-model="typed[f.name]!" :field="f" />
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
    <label class="w">{{ withdraw ? '撤销原因' : '更正原因' }}<input v-model="reason" required maxlength="200" /></label>
    <p v-if="withdraw" class="told w">{{ record.withdrawal }}撤销错了的，须重新登记。</p>
    <p v-else-if="record.note" class="hint w">{{ record.note }}</p>
    <CorrectionHistory class="w" :history="record.history" :path-of="pathOf" />
  </FormDialog>
</template>

<style scoped>
.ticks {
  margin: 0;
}
</style>
