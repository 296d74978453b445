<script setup lang="ts">
import { ref } from 'vue'
import type { FoundHomes } from '../registry/findHomes'

// Says why a typed door opened no paper, and offers the homes that it may mean. Digits choose nothing here.
defineProps<{ found: FoundHomes }>()
defineEmits<{ choose: [voterId: string] }>()
const list = ref<HTMLElement>()

function moveFocus(by: number) {
  const buttons = Array.from(list.value?.querySelectorAll('button') ?? [])
  buttons[buttons.findIndex((button) => button === document.activeElement) + by]?.focus()
}
defineExpose({ moveFocus })
</script>

<template>
  <p class="late" role="alert">{{ found.note }}{{ found.choices.length ? '按 ↓ 移动，回车选定。' : '' }}</p>
  <div ref="list" class="homes" @keydown.down.prevent="moveFocus(1)" @keydown.up.prevent="moveFocus(-1)">
    <button v-for="choice in found.choices" :key="choice.id" type="button" @click="$emit('choose', choice.id)">
      {{ choice.words }}
    </button>
  </div>
</template>

<style scoped>
.homes {
  display: grid;
  gap: 4px;
  max-height: 220px;
  padding: 4px;
  overflow-y: auto;
}
button {
  text-align: left;
}
</style>
