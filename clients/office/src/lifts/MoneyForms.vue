<script setup lang="ts">
import { computed, ref } from 'vue'
import ExpenseForm from '../funds/ExpenseForm.vue'
import PledgeForm from '../funds/PledgeForm.vue'
import type { Pledge, Purpose } from '../funds/purpose'
import RefundChoice from '../funds/RefundChoice.vue'
import VoucherForm from '../funds/VoucherForm.vue'
import { onAskedForm } from '../way/errand'
import type { Plan } from './terms'

// The dialogs for a variant's money, other than a home's payment. Each opens when the address names it.
const props = defineProps<{ plan: Plan; pledges: Pledge[]; payable: Record<string, number> }>()
const emit = defineEmits<{ changed: [] }>()
const purpose: Purpose = { type: 'lift', id: props.plan.id! }
const asked = ref('')
const voucher = ref<{ pledge: Pledge; kind: 'receipts' | 'refunds' }>()
const enter = (pledge: Pledge, kind: 'receipts' | 'refunds') => (voucher.value = { pledge, kind })
defineExpose({ enter })

const subsidy = computed(() => props.pledges.find((p) => p.contributor.type === 'treasury' && p.to_come_fen))
onAskedForm(['record_expenses', 'pay_refunds', 'new_pledge', 'await_subsidy'], (code) => {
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
    @close="asked = ''"
    @stored="emit('changed')"
  />
  <RefundChoice v-else-if="asked === 'pay_refunds'" :pledges="pledges" @close="asked = ''" @stored="emit('changed')" />
  <PledgeForm
    v-else-if="asked"
    :purpose="purpose"
    :estate-id="plan.estate_id"
    :subsidy-fen="asked === 'await_subsidy' ? (plan.subsidy_fen ?? 0) : undefined"
    @close="asked = ''"
    @stored="showPledged"
  />
  <VoucherForm v-else-if="voucher" v-bind="voucher" @close="closeVoucher" />
</template>
