<script setup lang="ts">
import HundredthsInput from './HundredthsInput.vue'

// An amount, typed in yuan and kept in fen.
defineProps<{ label: string; required?: boolean }>()
const fen = defineModel<number>({ required: true })
</script>

<template>
  <label>
    {{ label }}（元）<HundredthsInput
      :model-value="fen || undefined"
      unit="元"
      :required="required"
      @update:model-value="fen = $event ?? 0"
    />
  </label>
</template>
