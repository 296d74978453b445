<script setup lang="ts" generic="T extends string">
import { onMounted, ref } from 'vue'

// A list from which one chooses by its number.
const props = defineProps<{ choices: [T, string][]; label: string; takesFocus?: boolean; disabled?: boolean }>()
const chosen = defineModel<T>()
const list = ref<HTMLElement>()

function key(event: KeyboardEvent) {
  const choice = props.choices[Number(event.key) - 1]
  if (!choice || event.ctrlKey || event.altKey) return
  event.preventDefault()
  chosen.value = choice[0]
}
const focus = () => list.value?.focus()
onMounted(() => props.takesFocus && focus())
defineExpose({ focus })
</script>

<template>
  <div ref="list" class="keys" role="radiogroup" :tabindex="disabled ? undefined : 0" :aria-label="label" @keydown="key">
    <button
      v-for="([value, words], i) in choices" :key="value" type="button" role="radio" tabindex="-1" :aria-checked="chosen === value" :disabled="disabled"
      :class="{ on: chosen === value }" @click="chosen = value"
    >
      <span class="key-cap">{{ i + 1 }}</span>{{ words }}
    </button>
  </div>
</template>

<style scoped>
.keys { display: grid; gap: 6px; margin-top: 12px; border-radius: var(--radius); }
.keys:focus { outline: 2px solid var(--brand); outline-offset: 3px; }
button { display: flex; align-items: center; gap: 10px; padding: 9px 12px; border-color: var(--none); text-align: left; }
.on { background: var(--brand-soft); border-color: var(--brand); font-weight: 600; }
</style>
