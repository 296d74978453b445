<script setup lang="ts">
import { formOf } from './checklist'

// Opens a line's form in place, or leads to the page where the line is done.
defineProps<{ words: string; link: string; isPlain?: boolean }>()
defineEmits<{ open: [form: string]; leave: [] }>()
</script>

<template>
  <button
    v-if="formOf(link)"
    type="button"
    class="action"
    :class="{ link: isPlain }"
    @click="$emit('open', formOf(link)!)"
  >
    {{ words }}
  </button>
  <RouterLink v-else class="action" :class="{ button: !isPlain }" :to="link" @click="$emit('leave')">
    {{ words }}
  </RouterLink>
</template>

<style scoped>
.action {
  flex: none;
  justify-self: end;
  white-space: nowrap;
}
</style>
