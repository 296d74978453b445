<script setup lang="ts">
import { CODES } from '../words'

// The kind of a danger. `none` labels the empty choice, where there is one.
defineProps<{ none?: string }>()
const danger = defineModel<string>()
</script>

<template>
  <label>
    险情（须在2小时内处置）
    <select v-model="danger" :required="!none">
      <option v-if="none" value="">{{ none }}</option>
      <option v-for="(label, code) in CODES.danger" :key="code" :value="code">{{ label }}</option>
    </select>
  </label>
</template>
