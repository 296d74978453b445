<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import HundredthsInput from '../parts/HundredthsInput.vue'
import SettlementTable from './SettlementTable.vue'

// Asks for the open bills, and previews the settlement as they are typed.
const props = defineProps<{ planId: string; usualReason: string; account: Schema['StaffSettlementsBody'] }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const path = { id: props.planId }
const reason = ref(props.usualReason)
const allPaid = ref(false)
const bills = ref<number | undefined>(props.account.unpaid_fen)
const unpaid = computed(() => (allPaid.value ? 0 : (bills.value ?? 0)))
const preview = useQuery(() => {
  void props.account.bookings // a booking changes it too
  const params = { path, query: { unpaid_fen: unpaid.value } }
  return want(api.GET('/api/v1/staff/lift-plans/{id}/settlement-preview', { params }))
})
const hint = computed(() => {
  if (props.account.ended) return props.account.ended_words + '。请核实设计费、违约金等未付的账单；没有的，填 0。'
  if (props.account.current?.outdated_because === 'lift_resumed')
    return '方案已恢复办理，请把尚未支付的工程款都计入待付金额。'
  const basis = props.account.current ? '上次结算的待付金额' : '协议造价和补偿'
  return `待付金额按${basis}扣除支出预填，请按实际账单核对。补贴入账以后才计入。`
})
const store = useAction(async () => {
  const body = { reason: reason.value, unpaid_fen: unpaid.value }
  await want(api.POST('/api/v1/staff/lift-plans/{id}/settlements', { params: { path }, body }))
  emit('stored')
  emit('close')
})
</script>

<template>
  <form class="form" @submit.prevent="store.run()">
    <label class="w">结算事由（各户会看到）<input v-model="reason" required maxlength="100" /></label>
    <label class="w paid"><input v-model="allPaid" type="checkbox" />账单都已付清</label>
    <template v-if="!allPaid">
      <label>待付金额（元）<HundredthsInput v-model="bills" unit="元" required /></label>
      <p class="hint w">{{ hint }}</p>
    </template>
    <SettlementTable v-if="preview.data.value && !preview.failed.value" class="w" :settlement="preview.data.value" />
    <ActionNote class="w" :refused="store.refused.value ?? preview.failed.value" />
    <p class="w ends">
      <button type="button" @click="emit('close')">返回</button>
      <button class="go" :disabled="store.busy.value || preview.loading.value">提交复核</button>
    </p>
  </form>
</template>

<style scoped>
.paid {
  display: flex;
  align-items: center;
  gap: 8px;
}
.paid input {
  width: auto;
  margin: 0;
}
</style>
