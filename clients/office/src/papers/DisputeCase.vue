<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import { dateOf } from '../words'
import { CHOICES } from './choices'
import { entryOf, isComplete, newMarks, questionsOn, type Asked } from './marks'
import QuestionBoxes from './QuestionBoxes.vue'

const props = defineProps<{ asked: Asked; dispute: Schema['StaffDisputeBody'] }>()
const emit = defineEmits<{ settled: [] }>()
type Choice = 'agree' | 'oppose' | 'abstain'
const form = reactive({ choice: '' as Choice | '', signed_on: dateOf() })
const questions = questionsOn(props.asked)
const marks = ref(newMarks(props.asked))

const settle = useAction(async () => {
  const path = { id: props.asked.motion_id, dispute_id: props.dispute.id }
  const { choice, options, marks: ticked } = entryOf(props.asked, marks.value)
  const body = { by: 'agreement' as const, ...form, choice: form.choice as Choice, ...(questions.length > 0 && { choice: choice as Choice, options, marks: ticked }) }
  await want(api.POST('/api/v1/staff/motions/{id}/disputes/{dispute_id}/settle', { params: { path }, body }))
  emit('settled')
})
</script>

<template>
  <form class="row" @submit.prevent="settle.run">
    <span><b>{{ dispute.properties?.map((p) => p.label).join('、') }}</b>　{{ dispute.reason }}</span>
    <QuestionBoxes v-if="questions.length" v-model="marks.ticks" class="all" :questions="questions" />
    <select v-else v-model="form.choice" class="in" required aria-label="共有人协商结果"><option value="" disabled>请选择</option><option v-for="[value, words] in CHOICES.slice(0, 3)" :key="value" :value="value">{{ words }}</option></select>
    <DateField v-model="form.signed_on" label="签字日期" hide-label required />
    <button :disabled="settle.busy.value || (questions.length > 0 && !isComplete(marks))">按书面意见登记</button>
    <ActionNote class="all" :refused="settle.refused.value" />
  </form>
</template>

<style scoped>
.row { display: grid; grid-template-columns: 1fr 110px 150px auto; gap: 8px; align-items: center; padding: 8px 0; border-top: 1px solid var(--line); }
.in { margin: 0; }
.all { grid-column: 1 / -1; }
@media screen and (max-width: 600px) {
  .row { grid-template-columns: minmax(0, 1fr); }
}
</style>
