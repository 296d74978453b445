<script setup lang="ts">
import { reactive } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { useEdit } from '../drafts/useEdit'
import DateField from '../parts/DateField.vue'
import DeedButton from '../parts/DeedButton.vue'
import FormButton from '../parts/FormButton.vue'
import HundredthsInput from '../parts/HundredthsInput.vue'
import LoadState from '../parts/LoadState.vue'
import YuanField from '../parts/YuanField.vue'
import { CODES, dateOf, day, yuan } from '../words'
import { BALANCE_WORDING, recordBalance } from './purpose'

// A home's maintenance fund: what it holds, and what was raised for it.
const props = defineProps<{ id: string; raised: Schema['StaffRaiseBody'][] }>()
const emit = defineEmits<{ changed: [] }>()
const params = { path: { id: props.id } }
const fund = useQuery(() => want(api.GET('/api/v1/staff/properties/{id}/maintenance-fund', { params })))
const edit = useEdit(
  () => fund.data.value,
  ({ balance_fen }) => ({ balance_fen: balance_fen ?? undefined, as_of: dateOf() }),
  { ...BALANCE_WORDING, others: ({ as_of }) => ({ as_of }) },
)
const balance = edit.form
const raise = reactive({ amount_fen: 0, received_on: dateOf(), reference: '' })

async function storeBalance() {
  await recordBalance(edit, props.id, balance.balance_fen!, balance.as_of)
  await fund.refresh()
}
async function storeRaise() {
  await want(api.POST('/api/v1/staff/properties/{id}/maintenance-fund/raises', { params, body: raise }))
  Object.assign(raise, { amount_fen: 0, reference: '' })
  emit('changed')
}
async function reverse(id: string, reason: string) {
  await want(api.POST('/api/v1/staff/fund-raises/{id}/reverse', { params: { path: { id } }, body: { reason } }))
  emit('changed')
}
</script>

<template>
  <section class="card">
    <h2>维修资金</h2>
    <LoadState :data="fund.data.value" :failed="fund.failed.value" @again="fund.refresh">
      <p v-if="fund.data.value!.balance_fen === null" class="soft">尚未登记余额。登记后本户才能用维修资金出资。</p>
      <p v-else>余额 {{ yuan(fund.data.value!.balance_fen) }} 元（{{ day(fund.data.value!.as_of!) }}对账）</p>
    </LoadState>
    <table v-if="raised.length" class="t tight">
      <tbody>
        <tr v-for="r in raised" :key="r.id">
          <td>{{ day(r.received_on) }}{{ r.reverses ? '冲销' : '续筹' }}</td>
          <td>{{ r.reference }}</td>
          <td>{{ CODES.voucher_status[r.status] }}</td>
          <td class="n">{{ yuan(r.reverses ? -r.amount_fen : r.amount_fen) }} 元</td>
          <td class="n">
            <RouterLink v-if="r.status === 'entered'" to="/funds">前往复核</RouterLink>
            <DeedButton
              v-else-if="r.status === 'booked' && !r.reverses"
              class="link"
              words="冲销"
              title="冲销这一笔续筹？"
              reason="冲销原因"
              :aria-label="'冲销 ' + r.reference"
              :run="(reason) => reverse(r.id, reason)"
            >
              {{ r.reference }}，{{ yuan(r.amount_fen) }} 元。另一位同事复核后从余额中扣回。
            </DeedButton>
          </td>
        </tr>
      </tbody>
    </table>
    <div class="ends">
      <FormButton words="登记续筹" deed="登记" :run="storeRaise">
        <YuanField v-model="raise.amount_fen" label="金额" required />
        <DateField v-model="raise.received_on" label="到账日期" :max="dateOf()" required />
        <label class="w">银行流水号或者收据号<input v-model="raise.reference" required maxlength="64" /></label>
        <p class="hint w">须先经业主表决同意筹集维修资金。另一位同事复核后计入余额。</p>
      </FormButton>
      <FormButton
        words="登记余额"
        title="登记维修资金余额"
        :disabled="!fund.data.value"
        :edit="edit"
        :run="storeBalance"
      >
        <label>账面余额（元）<HundredthsInput v-model="balance.balance_fen" unit="元" required /></label>
        <DateField v-model="balance.as_of" label="对账日期" :max="dateOf()" required />
      </FormButton>
    </div>
  </section>
</template>
