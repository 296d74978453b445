<script setup lang="ts">
import { ref, watch } from 'vue'
import { toFen } from '../words'

// A number of two decimals, held in hundredths (fen, coefficients, basis points). Empty differs from zero.
const value = defineModel<number | undefined>()
const show = (hundredths?: number) => (hundredths === undefined ? '' : String(hundredths / 100))
const read = (text: string) => (text.trim() ? toFen(text) : undefined)
const typed = ref(show(value.value))
watch(typed, (text) => (value.value = read(text)))
watch(value, (now) => now !== read(typed.value) && (typed.value = show(now)))
</script>

<template>
  <input v-model="typed" class="in" inputmode="decimal" pattern="[0-9,，]+(\.[0-9]{1,2})?" title="数字，最多两位小数" />
</template>
