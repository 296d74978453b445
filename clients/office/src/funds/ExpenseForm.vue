<script setup lang="ts">
import { reactive, ref, watch } from 'vue'
import { api, want } from '../api/client'
import { uploadFiles } from '../api/files'
import { Refusal } from '../api/refusal'
import type { Collection } from '../collections/collection'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'
import YuanField from '../parts/YuanField.vue'
import { dateOf, yuan } from '../words'
import { SOURCES, type Purpose, type Source } from './purpose'

const props = defineProps<{
  purpose: Purpose
  collections?: Collection[]
  payable: Record<string, number>
  compensated?: { id: string; label: string; fen: number } // the home whose compensation is paid, and what is open
}>()
const emit = defineEmits<{ close: []; stored: [] }>()
const { in_kind: _, ...MONEY_SOURCES } = SOURCES
const held = (Object.keys(SOURCES) as Source[]).filter((source) => props.payable[source])
const onlySource = (held.length === 1 ? held[0] : '') as Source // among several, the clerk chooses
const form = reactive({ amount_fen: 0, paid_on: dateOf(), payee: '', reference: '', note: '', collection_id: '', source: onlySource })
const { id: compensatedId, label: compensatedHome, fen: compensation } = props.compensated ?? {}
if (compensation) Object.assign(form, { amount_fen: compensation, payee: compensatedHome + '业主', note: '低层住户补偿' })
const files = ref<File[]>([])
const warning = ref('') // that the clerk has been shown
watch(() => [form.amount_fen, form.source, form.collection_id], () => (warning.value = ''))

async function store() {
  const body = { ...form, purpose: props.purpose, compensated_id: compensatedId }
  const params = { query: { dry_run: true } }
  const { warnings = [] } = await want(api.POST('/api/v1/staff/expenses', { params, body }))
  const shown = warning.value
  warning.value = warnings.map((w) => w.message).join('')
  if (warning.value && warning.value !== shown) throw new Refusal(409, '', '尚未登记：这笔支出须先核实。')
  await want(api.POST('/api/v1/staff/expenses', { body: { ...body, file_ids: await uploadFiles(files.value) } }))
  emit('stored')
}
</script>

<template>
  <FormDialog :title="compensated ? '登记已付的补偿：' + compensated.label : '登记支出'" deed="登记" :keep="form" :keep-for="compensatedId" :run="store" @close="$emit('close')">
    <YuanField v-model="form.amount_fen" label="金额" required />
    <DateField v-model="form.paid_on" label="日期" required />
    <label>收款方<input v-model="form.payee" required maxlength="100" /></label>
    <label>资金来源<select v-model="form.source" required><option value="" disabled>请选择</option><option v-for="(words, source) in MONEY_SOURCES" :key="source" :value="source">{{ words }}{{ payable[source] ? `，可用 ${yuan(payable[source])} 元` : '' }}</option></select></label>
    <label>发票或者流水号<input v-model="form.reference" required maxlength="64" /></label>
    <label>支出用途（向居民公开，勿写姓名、房号）<input v-model="form.note" required maxlength="200" /></label>
    <label v-if="collections?.length" class="w">从哪笔钱支出
      <select v-model="form.collection_id">
        <option value="">先用筹资以外的钱，不足的由进行中的筹资按结余分担</option>
        <option v-for="c in collections" :key="c.id" :value="c.id">{{ c.title }}（{{ c.scope.label }}），可用 {{ yuan(c.left_fen) }} 元</option>
      </select>
    </label>
    <FileField v-model="files" class="w" label="单据（照片或者 PDF）" />
    <template v-if="warning">
      <p class="told w">{{ warning }}</p>
      <label :key="warning" class="w verified"><input type="checkbox" required />已核实，仍然登记</label>
    </template>
    <p class="hint w">另一位同事核对后入账。</p>
  </FormDialog>
</template>

<style scoped>
.verified { display: flex; align-items: center; gap: 8px; }
.verified input { width: auto; margin: 0; }
</style>
