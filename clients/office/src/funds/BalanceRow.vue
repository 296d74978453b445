<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import type { Schema } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import HundredthsInput from '../parts/HundredthsInput.vue'
import { day, yuan } from '../words'
import { recordBalance } from './purpose'

// One home's maintenance fund; Enter saves it and goes on to the next home.
const props = defineProps<{ home: Schema['HomeBalance']; asOf: string }>()
const recorded = ref({ balance_fen: props.home.balance_fen, as_of: props.home.as_of })
const fen = ref<number>()
const row = ref<HTMLElement>()
const store = useAction(async () => {
  const stored = await recordBalance(props.home.property_id, fen.value!, props.asOf)
  recorded.value = { balance_fen: stored.balance_fen, as_of: stored.as_of }
  fen.value = undefined
  row.value?.nextElementSibling?.querySelector('input')?.focus()
})
</script>

<template>
  <tr ref="row">
    <td>
      <RouterLink :to="'/homes/' + home.property_id">{{ home.label }}</RouterLink>
    </td>
    <td class="n">{{ recorded.balance_fen === null ? '未登记' : yuan(recorded.balance_fen) }}</td>
    <td>{{ recorded.as_of && day(recorded.as_of) }}</td>
    <td>
      <form @submit.prevent="store.run()">
        <div><HundredthsInput v-model="fen" unit="元" required :aria-label="home.label + ' 账面余额'" /></div>
        <button :disabled="store.busy.value" :aria-label="'保存 ' + home.label">保存</button>
      </form>
      <ActionNote :refused="store.refused.value" />
    </td>
  </tr>
</template>

<style scoped>
form {
  display: flex;
  align-items: flex-start;
  gap: 8px;
}
form :deep(.in) {
  width: 160px;
  margin: 0;
}
</style>
