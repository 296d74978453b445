<script setup lang="ts">
import { ref } from 'vue'
import { numbered, type Question } from '../assemblies/questions'
import { boxesOf, mostTicks, whySpoiled, type Ticks } from './ticks'

// The boxes of each question as they are printed, ticked by their numbers. A tick too many is taken as it stands.
const props = defineProps<{ questions: Question[] }>()
const ticks = defineModel<Ticks[]>({ required: true })
const root = ref<HTMLElement>()
const firstDigit = ref('') // where a question has more than nine boxes

function focus(i = 0) {
  const question = root.value?.querySelectorAll<HTMLElement>('[role=group]')[i]
  question?.focus({ preventScroll: true })
  question?.scrollIntoView({ block: 'nearest' })
}
const digitsOf = (q: Question) => (boxesOf(q).length > 9 ? 2 : 1)

function toggle(i: number, box: number) {
  const before = ticks.value[i]!.boxes
  const boxes = before.includes(box) ? before.filter((other) => other !== box) : [...before, box]
  ticks.value[i] = { boxes }
  focus(i)
  if (mostTicks(props.questions[i]!) === 1 && boxes.length === 1 && !before.length) focus(i + 1)
}

function note(i: number, what: Ticks['note']) {
  ticks.value[i] = { boxes: [], note: what }
  focus(i + 1)
}

function digit(i: number, key: string) {
  const question = props.questions[i]!
  const typed = firstDigit.value + key
  firstDigit.value = typed.length < digitsOf(question) ? typed : ''
  if (firstDigit.value) return
  if (Number(typed) === 0) note(i, 'blank')
  else if (Number(typed) <= boxesOf(question).length) toggle(i, Number(typed) - 1)
}

function key(i: number, event: KeyboardEvent) {
  if (event.ctrlKey || event.altKey || event.metaKey) return
  if (/^\d$/.test(event.key)) digit(i, event.key)
  else if (event.key.toLowerCase() === 'x') note(i, 'spoiled')
  else if (event.key === 'ArrowUp') focus(i - 1)
  else if (event.key === 'ArrowDown') focus(i + 1)
  else if (event.key === 'Enter' && firstDigit.value)
    event.stopPropagation() // half a number is not saved away
  else return
  event.preventDefault()
}
defineExpose({ focus })
</script>

<template>
  <div ref="root">
    <div
      v-for="(q, i) in questions"
      :key="q.id"
      role="group"
      tabindex="0"
      :aria-label="q.title"
      :data-band="'question:' + i"
      :class="{ spoiled: whySpoiled(q, ticks[i]!) }"
      @keydown="key(i, $event)"
      @blur="firstDigit = ''"
    >
      <p>
        <b>{{ numbered(q.title, i, questions.length) }}</b>
        <span v-if="mostTicks(q) > 1" class="soft">最多选 {{ mostTicks(q) }} 人</span>
        <span v-if="whySpoiled(q, ticks[i]!)" class="tag late" role="status"
          >{{ whySpoiled(q, ticks[i]!) }}，本议题无效</span
        >
        <span v-else-if="ticks[i]!.note" class="tag none" role="status">未填写，按弃权计</span>
        <span class="notes">
          <button type="button" class="link" tabindex="-1" @click="note(i, 'blank')">未填写</button>
          <button type="button" class="link" tabindex="-1" @click="note(i, 'spoiled')">涂改不清</button>
        </span>
      </p>
      <div class="boxes">
        <button
          v-for="(words, box) in boxesOf(q)"
          :key="box"
          type="button"
          role="checkbox"
          tabindex="-1"
          :aria-checked="ticks[i]!.boxes.includes(box)"
          @click="toggle(i, box)"
        >
          <span class="key-cap">{{ String(box + 1).padStart(digitsOf(q), '0') }}</span>{{ words }}
        </button>
      </div>
    </div>
    <p class="hint">
      <span class="key-cap">数字</span> 勾选或取消；<span class="key-cap">0</span> 未填写；<span class="key-cap"
        >X</span
      >
      涂改不清； <span class="key-cap">↑</span> <span class="key-cap">↓</span> 切换议题
      <template v-if="questions.some((q) => digitsOf(q) > 1)">；序号为两位数的议题按两位输入，00 为未填写</template>
    </p>
  </div>
</template>

<style scoped>
[role='group'] {
  margin: 0 -8px;
  scroll-margin-bottom: 26px; /* clear of 整张无效 */
  padding: 2px 8px 5px;
  border-radius: var(--radius);
}
[role='group']:focus {
  outline: 2px solid var(--brand);
  outline-offset: -1px;
}
[role='group'] p {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 8px;
}
.notes {
  display: flex;
  gap: 10px;
  margin-left: auto;
  font-size: 13px;
}
.notes .link {
  min-height: 24px;
}
.boxes {
  display: flex;
  flex-wrap: wrap;
  gap: 5px;
  margin-top: 2px;
}
.boxes button {
  display: flex;
  align-items: center;
  gap: 6px;
  min-width: 94px;
  padding: 3px 8px 3px 6px;
  border-color: var(--none);
  text-align: left;
  white-space: normal;
}
.boxes [aria-checked='true'] {
  background: var(--brand-soft);
  border-color: var(--brand);
  font-weight: 600;
}
.spoiled [aria-checked='true'] {
  background: #e7ebec;
  border-color: var(--ink-2);
}
.hint {
  margin-top: 4px;
}
</style>
