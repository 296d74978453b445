<script setup lang="ts">
// Asks what a column of an imported table means. The likely answer is marked, never chosen.
defineProps<{ heading: string; probably: string; choices: Record<string, string> }>()
const chosen = defineModel<string>({ default: '' })
</script>

<template>
  <label>
    “{{ heading }}”这一列是
    <select v-model="chosen">
      <option value="">不用导入</option>
      <option v-for="(words, name) in choices" :key="name" :value="name">
        {{ words }}{{ name === probably ? '（看起来是）' : '' }}
      </option>
    </select>
  </label>
</template>
