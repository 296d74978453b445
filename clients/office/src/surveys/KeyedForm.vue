<script setup lang="ts">
import { nextTick, onMounted, ref, watch } from 'vue'

// A form that is filled in by digits and Enter. Each element with data-keys is one question, whose boxes are
// numbered in their printed order. `paper` changes when the next paper begins, and is empty while there is none.
// A `brief` form explains its keys elsewhere, and Enter in its last line of words saves it. An optional question with
// data-last may follow: Enter there saves too, and Enter after written words goes there first.
const props = defineProps<{ paper: string; busy: boolean; brief?: boolean }>()
const emit = defineEmits<{ turn: [by: number]; slip: [] }>()
const form = ref<HTMLFormElement>()
const slip = ref('')
let digits = '' // the first of two

const BOX = 'input[type=radio], input[type=checkbox]'
const questions = () => Array.from(form.value?.querySelectorAll<HTMLElement>('[data-keys]') ?? [])
const boxesOf = (question: HTMLElement) => Array.from(question.querySelectorAll<HTMLInputElement>(BOX))

/** The digits of each box. A scale's marks are their own, and all keys of a question are equally long. */
function keysOf(question: HTMLElement): string[] {
  const first = Math.max(Number(question.dataset.keys || 1), 0)
  const boxes = boxesOf(question)
  const length = String(first + boxes.length - 1).length
  return boxes.map((_, i) => String(first + i).padStart(length, '0'))
}

function showKeys(event: FocusEvent) {
  digits = ''
  const question = (event.target as HTMLElement).closest<HTMLElement>('[data-keys]')
  if (!question || question.querySelector('input[type=number]')) return
  const keys = keysOf(question)
  boxesOf(question).forEach((box, i) => (box.dataset.key = keys[i]))
}

/** Focuses a question; after the last comes the button that saves. */
function goTo(index: number) {
  if (!props.paper) return void (slip.value = '')
  const question = questions()[Math.max(index, 0)]
  const control =
    question?.querySelector<HTMLElement>('input, textarea') ?? form.value?.querySelector<HTMLElement>('.go')
  control?.focus({ preventScroll: true })
  const shown = question ?? control
  shown?.scrollIntoView({ block: 'nearest' })
}

async function typeDigit(question: HTMLElement, digit: string) {
  const keys = keysOf(question)
  const typed = digits + digit
  const box = boxesOf(question)[keys.indexOf(typed)]
  digits = !box && keys.some((key) => key.startsWith(typed)) ? typed : ''
  if (!box) {
    if (digits) return
    slip.value = `本题没有 ${typed}，请按 ${keys[0]} 至 ${keys[keys.length - 1]}。`
    return emit('slip')
  }
  box.click()
  await nextTick() // the answer may bring further questions
  if (box.type === 'radio' || keys.length === 1) goOn(question)
}

/** Moves to the line after 其他, if the question shows one, and from there to the next question. */
function goOn(question: HTMLElement) {
  const line = question.querySelector<HTMLElement>('input:not([type])')
  if (line && line !== document.activeElement) line.focus()
  else goTo(questions().indexOf(question) + 1)
}

/** Whether Enter in this field saves a brief form. */
function endsBrief(field: HTMLElement): boolean {
  const asked = questions().filter((question) => !question.matches('[data-last]'))
  const isLastLine = !!asked[asked.length - 1]?.contains(field) && !field.matches(BOX + ', button')
  const hasWords = /[^\d\s-]/.test((field as HTMLInputElement).value ?? '') // digits alone are stray keys
  const goesOn = hasWords && asked.length < questions().length
  return !!props.brief && isLastLine && !goesOn
}

function actionOf(event: KeyboardEvent): (() => unknown) | undefined {
  const target = event.target as HTMLElement
  const question = target.closest<HTMLElement>('[data-keys]')
  const index = question ? questions().indexOf(question) : questions().length
  const saves = event.ctrlKey || target.matches('.go, [data-last] input') || (endsBrief(target) && !event.shiftKey)
  if (event.key === 'Enter' && saves) return () => form.value!.requestSubmit()
  if (event.ctrlKey || event.shiftKey) return undefined
  if (event.key === 'PageDown') return () => emit('turn', 1)
  if (event.key === 'PageUp') return () => emit('turn', -1)
  if (event.key === 'ArrowUp') return () => goTo(index - 1)
  if (!question || target.matches('button')) return undefined
  if (event.key === 'ArrowDown') return () => goTo(index + 1)
  if (event.key === 'Enter' && digits) return () => (slip.value = '本题每个选项要按两位数字，如 01。')
  if (event.key === 'Enter') return () => goOn(question)
  if (!target.matches(BOX)) return undefined
  if (event.key === 'Backspace') return () => question.querySelector('button')?.click() // 清除
  return /^\d$/.test(event.key) ? () => typeDigit(question, event.key) : undefined
}

function press(event: KeyboardEvent) {
  if (event.isComposing || event.altKey || event.metaKey) return
  if (event.repeat && event.key === 'Enter') return event.preventDefault() // a held key saves no empty paper
  const action = actionOf(event)
  if (!action) return
  event.preventDefault()
  slip.value = ''
  if (!/^\d$/.test(event.key)) digits = ''
  if (!props.busy) action()
}

onMounted(() => goTo(0))
watch(
  () => props.paper,
  () => goTo(0),
  { flush: 'post' },
)
// The button loses the focus while it is disabled; after a refusal the keys must go on working.
watch(
  () => props.busy,
  (busy) => busy || form.value?.contains(document.activeElement) || goTo(Infinity),
  { flush: 'post' },
)
</script>

<template>
  <form ref="form" @keydown="press" @focusin="showKeys">
    <header v-if="slip || !brief">
      <slot name="head" />
      <p v-if="slip" class="hint late" role="alert">{{ slip }}</p>
      <p v-else class="hint">
        按数字选择，<span class="key-cap">Enter</span> 下一题，<span class="key-cap">↑</span> 上一题，<span
          class="key-cap"
          >Backspace</span
        >
        清除，<span class="key-cap">Ctrl+Enter</span> 直接保存，<span class="key-cap">PgDn</span>
        <span class="key-cap">PgUp</span> 换一户
      </p>
    </header>
    <slot />
  </form>
</template>

<style scoped>
header {
  position: sticky;
  top: 0;
  z-index: 1;
  padding-bottom: 8px;
  background: var(--surface);
}
form :deep([data-keys]) {
  scroll-margin: 160px 0 80px;
}
form :deep([data-keys]:not(.paper-row):focus-within) {
  background: var(--brand-soft);
}
/* The room for a key is always there, so that no box moves under the mouse. */
form :deep([data-keys] input[type='radio']),
form :deep([data-keys] input[type='checkbox']) {
  position: relative;
  margin-left: 22px;
}
form :deep([data-keys]:focus-within input[data-key]::before) {
  content: attr(data-key);
  position: absolute;
  top: 50%;
  right: calc(100% + 5px);
  transform: translateY(-50%);
  color: var(--brand);
  font-size: 13px;
  font-weight: 600;
}
</style>
