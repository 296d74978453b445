<script setup lang="ts">
// How far a long task has come.
defineProps<{ label: string; done: number; total: number }>()
</script>

<template>
  <label class="progress">{{ label }}<progress :value="done" :max="total || 1" /></label>
</template>

<style scoped>
.progress {
  margin: 10px 0;
}
progress {
  display: block;
  width: 100%;
  accent-color: var(--brand);
}
</style>
