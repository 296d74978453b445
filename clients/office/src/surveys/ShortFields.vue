<script setup lang="ts">
import { choicesOf, UNKNOWN, type Answers, type Question } from './answers'

// A short satisfaction form inside a KeyedForm: a row of grades for each question, then the remark and the slot.
defineProps<{ questions: Question[] }>()
const answers = defineModel<Answers>({ required: true })
</script>

<template>
  <div class="rows">
    <template v-for="q in questions" :key="q.code">
      <label v-if="q.type === 'text'" class="paper-row remark" data-keys>
        <span class="asked">{{ q.label }} <small v-if="!q.required" class="soft">选填</small></span>
        <input v-model="answers[q.code]" type="text" maxlength="500" autocomplete="off" />
      </label>
      <div v-else class="paper-row" role="group" :aria-label="q.label" data-keys>
        <span class="asked">{{ q.label }}</span>
        <div class="grades">
          <label v-for="(c, i) in [...choicesOf(q), UNKNOWN]" :key="i" :class="{ on: answers[q.code] === c.value }">
            <input v-model="answers[q.code]" type="radio" :name="q.code" :value="c.value" :aria-label="c.words" />
            <span class="key-cap">{{ i + 1 }}</span>{{ c.words }}
          </label>
        </div>
        <button type="button" hidden @click="answers[q.code] = undefined">清除</button>
      </div>
    </template>
    <slot />
  </div>
</template>

<style scoped>
.rows {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: flex-end;
  gap: 4px 12px;
}
.paper-row {
  display: flex;
  flex: 1 1 100%;
  align-items: center;
  gap: 8px;
  color: var(--ink);
  font-size: 14px;
}
.paper-row > button {
  display: none;
}
.asked {
  flex: none;
  width: 104px;
  line-height: 1.3;
}
.paper-row:focus-within .asked {
  color: var(--note);
  font-weight: 600;
}
.remark {
  flex-basis: 240px;
}
.remark input {
  margin: 0;
}
.grades {
  display: flex;
  flex: 1;
  flex-wrap: wrap;
  gap: 4px;
  border-radius: var(--radius);
}
.grades:focus-within {
  outline: 2px solid var(--note);
  outline-offset: 2px;
}
.grades label {
  position: relative;
  display: flex;
  flex: auto;
  align-items: center;
  justify-content: center;
  height: 32px;
  padding: 0 12px;
  border: 1px solid transparent;
  border-radius: var(--radius);
  background: var(--ground);
  font-size: 14px;
}
/* The key takes the room of the padding, so that no box moves under the mouse. */
.grades:focus-within label {
  padding: 0 1px;
  border-color: var(--none);
  color: var(--ink);
}
.key-cap {
  box-sizing: border-box;
  width: 18px;
  min-width: 0;
  margin: 0 4px 0 0;
  padding: 0;
}
.grades:not(:focus-within) .key-cap {
  display: none;
}
.rows .grades .on {
  border-color: var(--brand);
  background: var(--brand-soft);
  color: var(--ink);
  font-weight: 600;
}
.rows .grades label input {
  position: absolute;
  top: 0;
  left: 0;
  width: 100%;
  height: 100%;
  margin: 0;
  opacity: 0;
  cursor: pointer;
}
.grades input::before {
  display: none;
}
</style>
