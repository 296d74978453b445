<script setup lang="ts">
// An input with its label, and the server's refusal under it.
defineOptions({ inheritAttrs: false })
defineProps<{ label: string; error?: string; wide?: boolean }>()
const model = defineModel<string>({ required: true })
</script>

<template>
  <div :class="{ w: wide }">
    <label>{{ label }}<input v-model="model" autocomplete="off" :aria-invalid="!!error" v-bind="$attrs" /></label>
    <p v-if="error" class="hint late" role="alert">{{ error }}</p>
  </div>
</template>

<style scoped>
.late {
  color: var(--seal);
}
</style>
