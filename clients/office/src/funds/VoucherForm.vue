<script setup lang="ts">
import { reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import TwinDialog from './TwinDialog.vue'
import type { Voucher } from './twins'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'
import YuanField from '../parts/YuanField.vue'
import { dateOf, yuan } from '../words'
import { describePayer } from './payers'
import { SOURCES, whoPledged, type Pledge } from './purpose'

// Money of a pledge that came in or went back, entered from its paper. `dues` are a collection's refunds by source.
const props = defineProps<{ pledge: Pledge; kind: 'receipts' | 'refunds'; dues?: Schema['SourceBody'][] }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const isRefund = props.kind === 'refunds'
const parts = props.dues?.map(({ source, amount_fen }) => ({ source, refund_due_fen: amount_fen })) ?? props.pledge.sources
const refunds = isRefund ? parts.filter((part) => part.refund_due_fen) : []
const pledged = parts.map((part) => part.source)
// An owner usually advances what she pledged from the housing fund.
const isAdvanced = !isRefund && props.pledge.purpose.type === 'lift' && pledged.includes('hpf')
const sources = isAdvanced ? [...new Set(['cash' as const, ...pledged])] : pledged
const form = reactive({
  amount_fen: isRefund ? (refunds[0]?.refund_due_fen ?? props.pledge.refund_due_fen) : props.pledge.to_come_fen,
  received_on: dateOf(), reference: '', note: '', source: refunds[0]?.source ?? (props.pledge.settlement ? undefined : sources[0]) ?? 'cash',
})
const files = ref<File[]>([])
const doubted = ref<Voucher>() // entered, and perhaps a duplicate
const proposeRefund = () => (form.amount_fen = refunds.find((part) => part.source === form.source)?.refund_due_fen ?? form.amount_fen)

async function store() {
  const { note, ...rest } = form
  const body = { ...rest, ...(note && { note }), file_ids: await uploadFiles(files.value) }
  const voucher = await want(api.POST(`/api/v1/staff/pledges/{id}/${props.kind}`, { params: { path: { id: props.pledge.id } }, body }))
  if (voucher.twins?.length) doubted.value = voucher
  else emit('stored')
}

function finish(): void {
  emit('stored')
  emit('close')
}
</script>

<template>
  <TwinDialog v-if="doubted" :voucher="doubted" @close="finish" />
  <FormDialog v-else :title="(isRefund ? '登记退还 ' : '登记到账 ') + whoPledged(pledge)" deed="登记" :keep="form" :keep-for="pledge.id" :run="store" @close="doubted || $emit('close')">
    <slot />
    <p v-if="isRefund && pledge.payer" class="told w">应退给：{{ describePayer(pledge.payer) }}</p>
    <p v-if="refunds.some((part) => part.source !== 'cash')" class="hint w">原路退回，每个来源登记一笔：{{ refunds.map((part) => `${SOURCES[part.source]} ${yuan(part.refund_due_fen!)} 元`).join('，') }}。</p>
    <YuanField v-model="form.amount_fen" label="金额" required />
    <DateField v-model="form.received_on" label="日期" required />
    <label>银行流水号或者收据号（选填）<input v-model="form.reference" maxlength="64" /></label>
    <label>来源<select v-model="form.source" @change="proposeRefund"><option v-for="source in sources" :key="source" :value="source">{{ SOURCES[source] }}</option></select></label>
    <label class="w">说明<input v-model="form.note" maxlength="200" /></label>
    <FileField v-model="files" class="w" label="单据（照片或者 PDF）" />
    <p class="hint w">另一位同事核对后入账。</p>
  </FormDialog>
</template>
