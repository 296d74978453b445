<script setup lang="ts">
import { askedOf } from '../surveys/answers'
import QuestionField from '../surveys/QuestionField.vue'
import ItemTicks from './ItemTicks.vue'
import type { Asked, Marks } from './marks'

// What stands on a paper below its choice: ticked items, and answers to the questionnaire.
defineProps<{ line: Asked }>()
const marks = defineModel<Marks>({ required: true })
</script>

<template>
  <ItemTicks v-model="marks.items" :items="line.items" />
  <div v-if="line.survey" class="answers">
    <template v-for="question in askedOf(line.survey.questions, marks.answers)" :key="question.code">
      <label v-if="question.sensitive" class="consent" :data-band="'answer:' + question.code">
        <input v-model="marks.consents" type="checkbox" :value="question.code" />纸上已勾选“同意填写本题”：{{
          question.label
        }}
      </label>
      <QuestionField
        v-if="!question.sensitive || marks.consents.includes(question.code)"
        v-model="marks.answers[question.code]"
        :question="question"
        :data-band="'answer:' + question.code"
      />
    </template>
  </div>
</template>

<style scoped>
.answers {
  margin-top: 12px;
}
.consent {
  margin-bottom: 8px;
}
.consent input {
  display: inline;
  width: auto;
  margin: 0 6px 0 0;
}
</style>
