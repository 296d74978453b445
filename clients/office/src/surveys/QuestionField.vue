<script setup lang="ts">
import { computed } from 'vue'
import { choicesOf, firstKeyOf, isWideScale, takesSeveral, UNKNOWN, type Answers, type Question } from './answers'

// One question of a paper questionnaire, as it was answered.
const props = defineProps<{ question: Question; number: number }>()
const answer = defineModel<Answers[string]>()
const choices = computed(() => (isWideScale(props.question) ? [] : choicesOf(props.question)))
const isExclusive = (code?: string) => props.question.options?.some((o) => o.code === code && o.exclusive)
const several = computed({
  get: () => (Array.isArray(answer.value) ? answer.value : []),
  set: (codes) => (answer.value = isExclusive(codes[codes.length - 1]) ? codes.slice(-1) : codes.filter((code) => !isExclusive(code))),
})
const figure = computed({ get: () => (typeof answer.value === 'number' ? answer.value : ''), set: (n) => (answer.value = n) })
const mayClear = computed(() => !props.question.required && answer.value !== undefined && !Array.isArray(answer.value) && (choices.value.length > 0 || answer.value === UNKNOWN.value))
</script>

<template>
  <fieldset :data-keys="firstKeyOf(question)">
    <legend>{{ number }}. {{ question.label }}<span v-if="question.required" class="soft">（必答）</span><span v-if="question.type === 'ranking'" class="soft">（照先后次序点）</span></legend>
    <template v-if="takesSeveral(question)">
      <label v-for="c in choices" :key="String(c.value)"><input v-model="several" type="checkbox" :value="c.value" />{{ c.words }}<b v-if="question.type === 'ranking' && several.includes(c.value as string)">　第 {{ several.indexOf(c.value as string) + 1 }}</b></label>
    </template>
    <template v-else-if="choices.length">
      <label v-for="c in choices" :key="String(c.value)"><input v-model="answer" type="radio" :name="question.code" :value="c.value" />{{ c.words }}</label>
    </template>
    <input v-else-if="question.type !== 'text'" v-model.number="figure" class="in" type="number" :step="question.type === 'scale' ? 1 : 'any'" :min="question.min" :max="question.max" :aria-label="question.label" />
    <textarea v-else v-model="answer as string" class="in" rows="2" maxlength="500" :aria-label="question.label" />
    <label v-if="question.type !== 'text' && !question.unknown_option"><input v-model="answer" type="radio" :name="question.code" :value="UNKNOWN.value" />{{ UNKNOWN.words }}</label>
    <button v-if="mayClear" type="button" class="link" @click="answer = undefined">清除</button>
    <slot />
  </fieldset>
</template>

<style scoped>
fieldset { border: 0; margin: 0 0 14px; padding: 0; }
legend { font-weight: 600; padding: 0 0 4px; }
label { display: inline-flex; align-items: center; gap: 6px; margin: 2px 18px 2px 0; font-size: 14px; color: var(--ink); }
label input { display: inline; width: auto; margin: 0; }
</style>
