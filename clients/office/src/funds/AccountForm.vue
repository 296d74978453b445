<script setup lang="ts">
import { want, type Schema } from '../api/client'
import { useEdit } from '../drafts/useEdit'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { dateOf } from '../words'
import type { Purpose } from './purpose'

// Into which account households pay, and by when: they read it on the phone. A collection has its own due day.
const props = defineProps<{ purpose: Purpose; named: Schema['StaffPayAccountBody']; isForCollection?: boolean }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const edit = useEdit(
  () => props.named,
  (named) => {
    const last = named.waiting ?? named
    return { holder: '', bank: '', number: '', ...last.account, due_on: props.isForCollection ? '' : (last.due_on ?? '') }
  },
  { labels: { holder: '户名', bank: '开户行', number: '账号', due_on: '交款期限' } },
)
const { form } = edit
const DAYS_TO_PAY = 30
if (props.purpose.type === 'lift') form.due_on ||= dateOf(new Date(Date.now() + DAYS_TO_PAY * 86_400_000))

async function store() {
  const { due_on, ...account } = form
  const query = { purpose_type: props.purpose.type, purpose_id: props.purpose.id }
  const body = { account, due_on: due_on || undefined }
  await want(edit.PUT('/api/v1/staff/ledger/account', { params: { query }, body }))
  emit('stored')
}
</script>

<template>
  <FormDialog title="收款账户" deed="提交复核" :keep="form" :edit="edit" :run="store" @close="$emit('close')">
    <label class="w">户名<input v-model="form.holder" required minlength="2" maxlength="100" /></label>
    <label>开户行<input v-model="form.bank" required minlength="2" maxlength="100" /></label>
    <label>账号<input v-model="form.number" required inputmode="numeric" maxlength="40" /></label>
    <DateField v-if="purpose.type === 'lift'" v-model="form.due_on" label="交款期限" required />
    <DateField v-else-if="!isForCollection" v-model="form.due_on" label="自愿出资的交款期限（选填）" />
    <p class="hint w">请对照银行的开户证明填写。另一位同事核对以后才算数，有交款期限的住户那时收到通知，在手机上看到户名、开户行和账号。</p>
  </FormDialog>
</template>
