<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import FileField from '../parts/FileField.vue'
import PageHead from '../parts/PageHead.vue'
import { CODES, day, yuan } from '../words'

// A bank's list of a month: each row beside the pledge that it seems to belong to.
type Row = Schema['StaffBankRowBody']
const files = ref<File[]>([])
const list = shallowRef<Schema['StaffBankListBody']>()
const chosen = ref<Record<string, string>>({}) // the pledge of a row
const keyOf = (row: { sheet: string; row: number }) => row.sheet + row.row
const open = computed(() => list.value?.items.filter((row) => row.status === 'open' && row.direction === 'in') ?? [])
const ready = computed(() => open.value.filter((row) => chosen.value[keyOf(row)]))

const read = useAction(async () => {
  const body = new FormData()
  body.append('file', files.value[0]!)
  list.value = await want(api.POST('/api/v1/staff/bank-lists', { body: body as never }))
  chosen.value = Object.fromEntries(open.value.map((row) => [keyOf(row), row.proposed_pledge_id ?? '']))
})
const book = useAction(async () => {
  const id = list.value!.id!
  const rows = ready.value.map((row) => ({ sheet: row.sheet, row: row.row, pledge_id: chosen.value[keyOf(row)]! }))
  const outcome = await want(api.POST('/api/v1/staff/bank-lists/{id}/book', { params: { path: { id } }, body: { rows } }))
  list.value = await want(api.GET('/api/v1/staff/bank-lists/{id}', { params: { path: { id }, query: { page_size: 200 } } }))
  return outcome
})
const left = ref<Schema['BankOutcome'][]>([])
const enter = async () => (left.value = (await book.run())?.refused ?? [])
const candidateWords = (c: Row['candidates'][number]) => `${c.contributor.label || c.contributor.name || CODES.contributor[c.contributor.type]}，还差 ${yuan(c.left_fen)} 元`
</script>

<template>
  <PageHead title="对银行流水" lead="把银行导出的流水表选进来，每一笔会找到它是谁的。">
    <template #crumb><RouterLink to="/funds">资金台账</RouterLink></template>
    <button v-if="open.length" class="go" :disabled="book.busy.value || !ready.length" @click="enter">登记 {{ ready.length }} 笔到账</button>
  </PageHead>
  <form class="card pick" @submit.prevent="read.run">
    <FileField v-model="files" label="银行流水（.xlsx）" accept=".xlsx" required />
    <button :class="{ go: !list }" :disabled="read.busy.value">{{ read.busy.value ? '正在读…' : '读出来' }}</button>
  </form>
  <ActionNote :refused="read.refused.value ?? book.refused.value" :done="book.done.value">登记好了，等另一位同事核对后入账。</ActionNote>
  <p v-for="r in left" :key="r.sheet + r.row" class="told late">第 {{ r.row }} 行没有登记：{{ r.message }}</p>
  <section v-if="list" class="card">
    <p>{{ list.rows }} 笔，其中支出 {{ list.outgoing }} 笔，登记过 {{ list.known }} 笔。</p>
    <table v-if="open.length" class="t tight">
      <thead><tr><th>日期</th><th>付款人</th><th>附言</th><th class="n">金额（元）</th><th>是谁的</th></tr></thead>
      <tbody>
        <tr v-for="row in open" :key="keyOf(row)">
          <td>{{ day(row.on) }}</td><td>{{ row.payer }}</td><td class="soft">{{ row.words }}</td><td class="n">{{ yuan(row.amount_fen) }}</td>
          <td><select v-model="chosen[keyOf(row)]" class="in" :aria-label="`第 ${row.row} 行是谁的`"><option value="">不登记</option><option v-for="c in row.candidates" :key="c.pledge_id" :value="c.pledge_id">{{ candidateWords(c) }}</option></select></td>
        </tr>
      </tbody>
    </table>
    <p v-else class="soft">没有要登记的到账。</p>
  </section>
</template>

<style scoped>
.pick { display: flex; gap: 12px; align-items: end; }
</style>
