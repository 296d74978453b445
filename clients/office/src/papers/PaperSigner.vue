<script setup lang="ts">
import { fullDay } from '../words'

// Who signed a paper, and when. The owner is preset, so that the usual paper needs no key for it.
defineProps<{ signers: Record<string, string>; signedOn: string }>()
const signer = defineModel<string>({ required: true })
const emit = defineEmits<{ chosen: []; more: [] }>()

/** A click hands the focus back to the choices. Arrow keys click too, with no count, and must stay in the group. */
function noteClick(event: MouseEvent): void {
  if (event.detail > 0) setTimeout(() => emit('chosen'))
}
</script>

<template>
  <fieldset class="signers" aria-label="谁签的名">
    <span class="soft">谁签的名</span>
    <label v-for="(words, value) in signers" :key="value" @click="noteClick">
      <input v-model="signer" type="radio" name="signer" :value="value" />{{ words }}
    </label>
    <span class="soft">{{ fullDay(signedOn) }}签</span>
    <button type="button" class="link" @click="emit('more')">代理人、签名日期</button>
  </fieldset>
</template>

<style scoped>
.signers {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 16px;
  margin: 0;
  padding: 10px 0 0;
  border: 0;
  font-size: 13px;
}
label {
  display: flex;
  align-items: center;
  gap: 4px;
  color: var(--ink);
}
input {
  width: auto;
  margin: 0;
}
</style>
