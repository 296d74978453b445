<script setup lang="ts">
import { onMounted, ref } from 'vue'
import { useAction } from '../api/action'
import ActionNote from './ActionNote.vue'
import ModalDialog from './ModalDialog.vue'

// For what cannot be undone: it names the thing and whom it touches, asks the
// reason that people will read, and has its focus on the way out.
const props = defineProps<{
  title: string
  deed: string // the words of the deed's button
  stay: string // the words of the way out
  reason?: string // what the reason is for; without it none is asked
  blocked?: boolean // the slot says why it cannot be done yet
  run: (reason: string) => Promise<unknown>
}>()
const emit = defineEmits<{ close: [] }>()

const words = ref('')
const wayOut = ref<HTMLButtonElement>()
onMounted(() => wayOut.value?.focus())

const act = useAction(async () => {
  await props.run(words.value.trim())
  emit('close')
})
</script>

<template>
  <ModalDialog :title="title" @close="$emit('close')">
    <form @submit.prevent="act.run">
      <slot />
      <label v-if="reason && !blocked">{{ reason }}<input v-model="words" required maxlength="200" /></label>
      <ActionNote :refused="act.refused.value" />
      <p class="ends">
        <button ref="wayOut" type="button" @click="$emit('close')">{{ stay }}</button>
        <button v-if="!blocked" class="bad" :disabled="act.busy.value">{{ deed }}</button>
      </p>
    </form>
  </ModalDialog>
</template>

<style scoped>
label { margin-top: 12px; }
</style>
