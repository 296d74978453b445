<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import ConflictNote from '../drafts/ConflictNote.vue'
import { useEdit } from '../drafts/useEdit'
import ActionNote from '../parts/ActionNote.vue'
import HundredthsInput from '../parts/HundredthsInput.vue'
import { day, yuan } from '../words'
import { BALANCE_WORDING, recordBalance } from './purpose'

// One home's maintenance fund; Enter saves it and goes on to the next home.
const props = defineProps<{ home: Schema['HomeBalance']; asOf: string }>()
type Balance = Schema['StaffBalanceBody']
const params = { path: { id: props.home.property_id } }
const edit = useEdit(
  (): Balance => props.home,
  (): { balance_fen: number | '' } => ({ balance_fen: '' }), // so that typing the stored amount is her change too
  {
    ...BALANCE_WORDING,
    others: ({ balance_fen, as_of }) => ({ balance_fen, as_of }),
    read: () => want(api.GET('/api/v1/staff/properties/{id}/maintenance-fund', { params })),
  },
)
const recorded = computed((): Balance => edit.record)
const fen = ref<number>()
watch(edit.form, ({ balance_fen }) => (fen.value = balance_fen === '' ? undefined : balance_fen), { flush: 'sync' })
const row = ref<HTMLElement>()
const store = useAction(async () => {
  edit.form.balance_fen = fen.value!
  edit.open(await recordBalance(edit, params.path.id, fen.value!, props.asOf))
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
      <ConflictNote :edit="edit" />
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
