<script setup lang="ts">
import { ref } from 'vue'
import DeedDialog from './DeedDialog.vue'

// A button for what cannot be undone, with its confirmation.
defineOptions({ inheritAttrs: false })
defineProps<{ words: string; title: string; reason?: string; run: (reason: string) => Promise<unknown> }>()
const isOpen = ref(false)
</script>

<template>
  <button type="button" v-bind="$attrs" @click="isOpen = true">{{ words }}</button>
  <DeedDialog
    v-if="isOpen"
    :title="title"
    :deed="words"
    stay="返回"
    :reason="reason"
    :run="run"
    @close="isOpen = false"
  >
    <p><slot /></p>
  </DeedDialog>
</template>
