<script setup lang="ts">
import { ref } from 'vue'
import type { OpenEdit } from '../drafts/useEdit'
import { onAskedForm } from '../way/errand'
import FormDialog from './FormDialog.vue'

// A button with the form that it opens; `open` is the moment to fill the form.
defineOptions({ inheritAttrs: false })
const props = defineProps<{
  words: string
  title?: string
  deed?: string
  run: () => Promise<unknown>
  edit?: OpenEdit // opened with the form
  keep?: object
  keepFor?: string
  opensOn?: string // the address's do= that opens it
}>()
const emit = defineEmits<{ open: [] }>()
const isOpen = ref(false)

function open() {
  props.edit?.open()
  emit('open')
  isOpen.value = true
}
if (props.opensOn) onAskedForm([props.opensOn], open)
</script>

<template>
  <button type="button" v-bind="$attrs" @click="open">{{ words }}</button>
  <FormDialog
    v-if="isOpen"
    :title="title ?? words"
    :deed="deed ?? '保存'"
    :run="run"
    :edit="edit"
    :keep="keep"
    :keep-for="keepFor"
    @close="isOpen = false"
  >
    <slot />
  </FormDialog>
</template>
