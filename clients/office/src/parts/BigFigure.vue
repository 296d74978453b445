<script setup lang="ts">
// A large number between small words: 计划投资 66 万元, or 30/81 户已参与.
import { count } from '../words'

const { size = 'medium' } = defineProps<{
  value: number | string // a string is shown as it is
  whole?: number
  unit?: string
  label?: string
  size?: 'small' | 'medium' | 'large'
}>()
</script>

<template>
  <span class="big-figure" :class="size">
    <template v-if="label">{{ label + ' ' }}</template>
    <b>{{ typeof value === 'number' ? count(value) : value }}</b>
    <template v-if="whole !== undefined">/{{ count(whole) }}</template>
    <template v-if="unit">{{ ' ' + unit }}</template>
  </span>
</template>

<style scoped>
.big-figure {
  color: var(--ink-2);
  white-space: nowrap;
}
.big-figure b {
  color: var(--ink);
  font-size: 32px;
  line-height: 1.15;
}
.small b {
  font-size: 20px;
}
.large {
  font-size: 17px;
}
.large b {
  margin-right: 3px;
  font-size: 46px;
}
</style>
