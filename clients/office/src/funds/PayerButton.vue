<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import EndingButton from '../endings/EndingButton.vue'
import type { EndingFields } from '../endings/endings'
import { describePerson, type Person } from './payers'

// Names other people on a pledge or a voucher.
const props = defineProps<{
  of: 'pledges' | 'receipts'
  id: string
  words: string
  hint: string
  people: Person[]
  named: string[]
}>()
const chosen = ref<string[]>([])
const reset = () => (chosen.value = props.named.filter((id) => props.people.some((p) => p.id === id)))
const send = (fields: EndingFields, dry_run: boolean) =>
  want(
    api.POST(`/api/v1/staff/${props.of}/{id}/payer`, {
      params: { path: { id: props.id }, query: { dry_run } },
      body: { ...fields, payer_ids: chosen.value },
    }),
  )
</script>

<template>
  <EndingButton class="link" :words="words" papers="书面约定或单据" :send="send" @open="reset">
    <p class="hint w">{{ hint }}</p>
    <label v-for="p in people" :key="p.id" class="w person">
      <input v-model="chosen" type="checkbox" :value="p.id" /> {{ describePerson(p) }}
    </label>
  </EndingButton>
</template>

<style scoped>
.form .person {
  display: flex;
  flex-direction: row;
  align-items: center;
  gap: 8px;
}
.form .person input {
  width: auto;
}
</style>
