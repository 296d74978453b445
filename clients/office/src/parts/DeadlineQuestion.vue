<script setup lang="ts">
// Asks which deadline holds, before a text is published that names another one than its form.
import { nextTick } from 'vue'
import ModalDialog from './ModalDialog.vue'

const props = defineProps<{
  message: string
  quote: string // the text's words for its deadline
  proposal?: string // what the form would say to agree with the text; without it, the form cannot follow
}>()
const emit = defineEmits<{ follow: []; ignore: []; close: [] }>()

function selectInEditor(editor: HTMLElement, quote: string): void {
  editor.focus()
  const texts = document.createTreeWalker(editor, NodeFilter.SHOW_TEXT)
  while (texts.nextNode()) {
    const at = texts.currentNode.textContent!.indexOf(quote)
    if (at >= 0) return getSelection()!.setBaseAndExtent(texts.currentNode, at, texts.currentNode, at + quote.length)
  }
}

/** Closes the question, and selects the deadline in the field that has it. */
async function leadToText(): Promise<void> {
  const { quote } = props
  emit('close')
  await nextTick()
  const fields = document.querySelectorAll<HTMLTextAreaElement>('.cols textarea, .cols input:not([type])')
  const editor = document.querySelector<HTMLElement>('.cols [contenteditable]')
  if (editor?.textContent!.includes(quote)) return selectInEditor(editor, quote)
  const field = Array.from(fields).find(({ value }) => value.includes(quote))
  if (!field) return editor?.focus()
  field.closest('details')?.setAttribute('open', '')
  field.focus()
  field.setSelectionRange(field.value.indexOf(quote), field.value.indexOf(quote) + quote.length)
}
</script>

<template>
  <ModalDialog title="以哪个期限为准？" @close="$emit('close')">
    <p>{{ message }}。</p>
    <div class="answers">
      <button @click="leadToText">以所填的为准，去改文字</button>
      <button v-if="proposal" @click="$emit('follow')">以文中的为准，改为{{ proposal }}</button>
      <button class="link" @click="$emit('ignore')">文中说的是别的期限，都不改</button>
    </div>
  </ModalDialog>
</template>

<style scoped>
.answers {
  display: grid;
  gap: 10px;
  margin-top: 16px;
}
</style>
