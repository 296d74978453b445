<script setup lang="ts">
import { reactive } from 'vue'
import { api, want, type Schema } from '../api/client'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { readNames } from '../parts/nameList'
import NamesInput from '../parts/NamesInput.vue'
import { dateOf } from '../words'
import UnitField from './UnitField.vue'

type Decision = Schema['StaffDecisionEntry']
const emit = defineEmits<{ close: []; stored: [] }>()
const form = reactive({ title: '', held_on: dateOf(), place: '', present: '', minutes: '' })
const newDecision = (): Decision => ({ text: '', due_on: '', unit: { kind: 'community', code: '' } })
const decisions = reactive([newDecision()])

async function store() {
  const present = readNames(form.present).names
  await want(api.POST('/api/v1/staff/joint-meetings', { body: { ...form, present, decisions: decisions.filter((d) => d.text) } }))
  emit('stored')
}
const typed = { form, decisions }
</script>

<template>
  <FormDialog title="登记联席会议" deed="登记" :keep="typed" :run="store" @close="$emit('close')">
    <label class="w">会议名称<input v-model="form.title" required maxlength="100" placeholder="例如：第 3 次联席会议" /></label>
    <DateField v-model="form.held_on" label="日期" required />
    <label>地点<input v-model="form.place" required maxlength="100" /></label>
    <label class="w">参加的单位，用顿号隔开<NamesInput v-model="form.present" required /></label>
    <fieldset v-for="(d, i) in decisions" :key="i" class="w">
      <legend>议定的第 {{ i + 1 }} 件事</legend>
      <label class="all">做什么<input v-model="d.text" maxlength="500" /></label>
      <template v-if="d.text"><UnitField v-model="d.unit" /><DateField v-model="d.due_on" label="完成期限" required /></template>
    </fieldset>
    <p class="w"><button type="button" class="link" @click="decisions.push(newDecision())">增加一项</button></p>
    <label class="w">纪要<textarea v-model="form.minutes" rows="3" /></label>
  </FormDialog>
</template>

<style scoped>
fieldset { display: grid; grid-template-columns: 1fr 1fr; gap: 8px; border: 1px solid var(--line); border-radius: var(--radius); padding: 8px 12px 12px; }
legend { font-size: 13px; color: var(--ink-2); }
.all { grid-column: 1 / -1; }
</style>
