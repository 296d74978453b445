<script setup lang="ts">
import { onBeforeUnmount, onMounted, ref } from 'vue'

const props = defineProps<{ title?: string; stays?: boolean }>() // stays: Esc does not close it
const emit = defineEmits<{ close: [] }>()
const dialog = ref<HTMLDialogElement>()

onMounted(() => {
  // A dialog that opened above the log-in would make it unusable, so the log-in is raised again.
  const logIn = document.querySelector<HTMLDialogElement>('dialog.again[open]')
  dialog.value?.showModal()
  logIn?.close()
})
onBeforeUnmount(() => dialog.value?.close()) // which gives the focus back to where it was

/** The browser closes any dialog at the second Esc. */
function reopen(): void {
  if (props.stays && dialog.value?.isConnected && !dialog.value.open) dialog.value.showModal()
}

function cancel(event: Event) {
  event.preventDefault()
  if (!props.stays) emit('close')
}
</script>

<template>
  <dialog ref="dialog" :aria-label="title" @cancel="cancel" @close="reopen">
    <h2 v-if="title">{{ title }}</h2>
    <slot />
  </dialog>
</template>

<style scoped>
dialog {
  width: min(560px, calc(100vw - 40px)); padding: 20px 24px; border: 1px solid var(--line); border-radius: 8px;
  white-space: normal; text-align: left; font-weight: 400; /* also when it is opened from a table's cell */
  color: var(--ink); box-shadow: 0 8px 30px rgba(28, 38, 48, .16);
}
dialog::backdrop { background: rgba(243, 245, 244, .8); }
h2 { font-size: 16px; margin-bottom: 10px; }
@media screen and (max-width: 600px) {
  dialog { width: calc(100vw - 16px); max-width: calc(100vw - 16px); padding: 16px; }
}
</style>
