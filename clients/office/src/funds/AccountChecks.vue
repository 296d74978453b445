<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { Refusal } from '../api/refusal'
import SplitTable from '../messages/SplitTable.vue'
import ActionNote from '../parts/ActionNote.vue'
import { day } from '../words'
import { linkToLedger } from './purpose'

// Accounts that one person has named for households' money and another compares with the bank's paper.
const props = defineProps<{ purposeId?: string }>()
const emit = defineEmits<{ confirmed: [] }>()
const accounts = useQuery(() => want(api.GET('/api/v1/staff/ledger/accounts')))
defineExpose({ refresh: accounts.refresh })
const rows = computed(() => accounts.data.value?.items.filter((a) => !props.purposeId || a.purpose.id === props.purposeId) ?? [])
const told = ref<Schema['MessagesChannelCounts']>()
function explainGone(error: unknown): never {
  if (!(error instanceof Refusal) || error.status !== 404) throw error
  throw new Refusal(404, error.code, '同事刚才改过或者复核了这个账户，您的操作没有生效。请核对现在的内容。')
}
const confirm = useAction(async (id: string) => {
  const answer = api.POST('/api/v1/staff/ledger/accounts/{id}/confirm', { params: { path: { id } } })
  const { households } = await want(answer).catch(explainGone).finally(accounts.refresh)
  told.value = households
  emit('confirmed')
})
</script>

<template>
  <section v-if="rows.length || confirm.done.value || confirm.refused.value" class="card">
    <h2>收款账户待复核 <small>请对照银行开户证明逐位核对</small></h2>
    <table v-if="rows.length" class="t tight">
      <thead><tr><th>用途</th><th>户名</th><th>开户行</th><th>账号</th><th>交款截止</th><th>填写人</th><th class="n">操作</th></tr></thead>
      <tbody>
        <tr v-for="a in rows" :key="a.id">
          <td><RouterLink :to="linkToLedger(a.purpose)">{{ a.label }}</RouterLink></td><td>{{ a.account.holder }}</td><td>{{ a.account.bank }}</td><td>{{ a.account.number }}</td><td>{{ a.due_on ? day(a.due_on) : '—' }}</td><td>{{ a.entered_staff.name }}</td>
          <td class="n"><span v-if="!a.may_check" class="amber">等同事复核</span><button v-else class="go" :disabled="confirm.busy.value" :aria-label="'账户无误，通知住户 ' + a.label" @click="confirm.run(a.id)">无误，通知住户</button></td>
        </tr>
      </tbody>
    </table>
    <ActionNote :refused="confirm.refused.value" :done="confirm.done.value">收款账户已复核。</ActionNote>
    <SplitTable v-if="confirm.done.value" :rows="{ 未交齐的住户: told }" />
  </section>
</template>
