<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Collection } from '../collections/collection'
import { onAskedForm } from '../way/errand'
import ExpenseForm from './ExpenseForm.vue'
import PledgeForm from './PledgeForm.vue'
import { MONEY_FORMS, type Pledge, type Purpose } from './purpose'
import RefundChoice from './RefundChoice.vue'
import VoucherForm from './VoucherForm.vue'

// The dialogs for a lift's or an estate's money, other than a home's payment. Each opens when the address names it.
const props = defineProps<{
  purpose: Purpose
  estateId: string
  pledges: Pledge[]
  payable: Record<string, number>
  collections?: Collection[]
  subsidyFen?: number
}>()
const emit = defineEmits<{ changed: [] }>()
const asked = ref('')
const voucher = ref<{ pledge: Pledge; kind: 'receipts' | 'refunds' }>()
const enter = (pledge: Pledge, kind: 'receipts' | 'refunds') => (voucher.value = { pledge, kind })
defineExpose({ enter })

const subsidy = computed(() => props.pledges.find((p) => p.contributor.type === 'treasury' && p.to_come_fen))
onAskedForm(MONEY_FORMS, (code) => {
  if (code === 'await_subsidy' && subsidy.value) enter(subsidy.value, 'receipts')
  else asked.value = code
})

/** A subsidy that nobody has entered is first named with its ground, and then received. */
function showPledged(pledge: Pledge): void {
  if (asked.value === 'await_subsidy') enter(pledge, 'receipts')
  emit('changed')
}

/** Also after a refusal the page is read again, because a colleague may have entered the same money. */
function closeVoucher(): void {
  voucher.value = undefined
  emit('changed')
}
</script>

<template>
  <ExpenseForm
    v-if="asked === 'record_expenses'"
    :purpose="purpose"
    :payable="payable"
    :collections="collections"
    @close="asked = ''"
    @stored="emit('changed')"
  />
  <RefundChoice v-else-if="asked === 'pay_refunds'" :pledges="pledges" @close="asked = ''" @stored="emit('changed')" />
  <PledgeForm
    v-else-if="asked"
    :purpose="purpose"
    :estate-id="estateId"
    :subsidy-fen="asked === 'await_subsidy' ? (subsidyFen ?? 0) : undefined"
    @close="asked = ''"
    @stored="showPledged"
  />
  <VoucherForm v-else-if="voucher" v-bind="voucher" @close="closeVoucher" />
</template>
