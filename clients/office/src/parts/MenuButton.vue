<script setup lang="ts">
import { onBeforeUnmount, onMounted, ref } from 'vue'
import type { IconName } from './icons'
import LineIcon from './LineIcon.vue'

// 新建, 打印 or 更多 in a page's head: a button that opens a list of buttons and links. The entries stay mounted while
// the list is closed, so the dialogs that they open stay too. Without entries the button is not shown.
defineProps<{ words: string }>()
const ICONS: Record<string, IconName> = { 新建: 'plus', 打印: 'printer' }
const root = ref<HTMLElement>()
const toggle = ref<HTMLButtonElement>()
const list = ref<HTMLElement>()
const isOpen = ref(false)
const hasEntries = ref(false)
let shownAlert: Element | undefined

const outsideDialogs = (selector: string): Element[] =>
  [...(list.value?.querySelectorAll(selector) ?? [])].filter((element) => !element.closest('dialog'))

/** Counts the entries, and opens the list when one of them shows an error. */
function readEntries(): void {
  hasEntries.value = outsideDialogs('button, a, label').length > 0
  const [alert] = outsideDialogs('[role=alert]')
  if (alert && alert !== shownAlert) isOpen.value = true
  shownAlert = alert
}

function close(): void {
  isOpen.value = false
  toggle.value?.focus() // a dialog returns the focus to where it was
}

function closeAfterChoice(event: Event): void {
  const target = event.target as Element
  if (target.closest('button, a') && !target.closest('dialog')) close()
}

function closeFromOutside(event: Event): void {
  if (!root.value?.contains(event.target as Node)) isOpen.value = false
}

const observer = new MutationObserver(readEntries)
onMounted(() => {
  readEntries()
  observer.observe(list.value!, { childList: true, subtree: true })
  document.addEventListener('click', closeFromOutside)
  document.addEventListener('focusin', closeFromOutside)
})
onBeforeUnmount(() => {
  observer.disconnect()
  document.removeEventListener('click', closeFromOutside)
  document.removeEventListener('focusin', closeFromOutside)
})
</script>

<template>
  <div ref="root" class="menu-button" :class="{ unused: !hasEntries }" @keydown.esc="isOpen && close()">
    <button v-if="hasEntries" ref="toggle" type="button" :aria-expanded="isOpen" @click="isOpen = !isOpen">
      <LineIcon v-if="ICONS[words]" :name="ICONS[words]!" />{{ words }}<LineIcon name="chevron-down" />
    </button>
    <div ref="list" class="entries" :class="{ open: isOpen }" @click.capture="closeAfterChoice"><slot /></div>
  </div>
</template>

<style scoped>
.menu-button {
  position: relative;
}
.unused {
  position: absolute;
}
.menu-button > button {
  display: flex;
  align-items: center;
  gap: 6px;
}
.entries {
  position: absolute;
  top: calc(100% + 4px);
  right: 0;
  z-index: 20;
  display: flex;
  flex-direction: column;
  width: max-content;
  max-width: min(320px, 80vw);
  padding: 4px;
  border: 1px solid var(--line);
  border-radius: 8px;
  background: var(--surface);
  box-shadow: 0 8px 30px rgba(28, 38, 48, 0.16);
}
.entries:not(.open) {
  width: 0;
  height: 0;
  padding: 0;
  border: 0;
  overflow: hidden;
  visibility: hidden;
}
.entries :deep(dialog) {
  visibility: visible;
}
.entries > :deep(button),
.entries > :deep(.button) {
  border-color: transparent;
  text-align: left;
}
.entries > :deep(button:hover),
.entries > :deep(.button:hover) {
  background: var(--brand-soft);
}
.entries > :deep([role='alert']) {
  padding: 4px 14px;
}
@media screen and (max-width: 600px) {
  /* The list hangs from the row of buttons, because its own button may wrap to the left edge. */
  .acts > .menu-button:not(.unused) {
    position: static;
  }
  .acts .entries.open {
    width: 100%;
    max-width: none;
    line-height: 2;
  }
}
</style>
