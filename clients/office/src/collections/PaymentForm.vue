<script setup lang="ts">
import { reactive, ref, watch } from 'vue'
import { api, want } from '../api/client'
import { uploadFiles } from '../api/files'
import TwinDialog from '../funds/TwinDialog.vue'
import type { Voucher } from '../funds/twins'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'
import YuanField from '../parts/YuanField.vue'
import { CODES, dateOf, yuan } from '../words'
import type { Home } from './collection'

// A home's payment to a collection, or a refund to it.
const props = defineProps<{ id: string; home: Home; isRefund: boolean }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const sources = props.isRefund ? props.home.refunds_due.map((r) => r.source) : ['cash', 'maintenance_fund', 'in_kind']
const form = reactive({ amount_fen: props.home.unpaid_fen, received_on: dateOf(), reference: '', source: sources[0] })
const files = ref<File[]>([])
const doubted = ref<Voucher>() // entered, and perhaps a duplicate
if (props.isRefund) {
  const dueFrom = (source?: string) => props.home.refunds_due.find((r) => r.source === source)?.amount_fen ?? 0
  watch(
    () => form.source,
    (source) => (form.amount_fen = dueFrom(source)),
    { immediate: true },
  )
}

async function store() {
  const body = { ...form, file_ids: await uploadFiles(files.value) }
  const path = { id: props.id, property_id: props.home.property_id }
  const voucher = await want(
    props.isRefund
      ? api.POST('/api/v1/staff/pledges/{id}/refunds', { params: { path: { id: props.home.pledge_id! } }, body })
      : api.POST('/api/v1/staff/collections/{id}/homes/{property_id}/receipts', { params: { path }, body }),
  )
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
  <FormDialog
    v-else
    :title="(isRefund ? '登记退还 ' : '登记交款 ') + home.label"
    deed="登记"
    :keep="form"
    :keep-for="home.property_id + isRefund"
    :run="store"
    @close="doubted || $emit('close')"
  >
    <YuanField v-model="form.amount_fen" label="金额" required />
    <DateField v-model="form.received_on" label="日期" required />
    <label>银行流水号或者收据号<input v-model="form.reference" required maxlength="64" /></label>
    <label>
      来源
      <select v-model="form.source">
        <option v-for="source in sources" :key="source" :value="source">{{ CODES.source[source] }}</option>
      </select>
    </label>
    <FileField v-model="files" class="w" label="单据（照片或者 PDF）" />
    <p v-if="!isRefund && form.amount_fen > home.unpaid_fen" class="late w">
      多交 {{ yuan(form.amount_fen - home.unpaid_fen) }} 元，多交的不计入出资率。
    </p>
    <p class="hint w">另一位同事核对后入账。</p>
  </FormDialog>
</template>
