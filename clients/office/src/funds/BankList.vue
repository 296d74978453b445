<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { asRefusal } from '../api/refusal'
import ActionNote from '../parts/ActionNote.vue'
import FileField from '../parts/FileField.vue'
import ImportPreview from '../parts/ImportPreview.vue'
import PageHead from '../parts/PageHead.vue'
import { formOf, snapshotOf, TABLE_FILES } from '../parts/tables'
import { fullDay, yuan } from '../words'
import { describeCandidate, findExcess, nameCandidate, type BankRow as Row, type Part } from './bank'
import BankParts from './BankParts.vue'
import { MOST_ROUNDED_UP } from './till'
import TwinList from './TwinList.vue'
import { answerTwins, listUnanswered } from './twins'

// A bank's list of a month: each row beside the pledge that it seems to belong to.
const files = ref<File[]>([])
const list = shallowRef<Schema['StaffBankListBody']>()
const chosen = ref<Record<string, string>>({}) // the pledge of a row
const divided = ref<Record<string, Part[]>>({}) // or its parts
const dividing = shallowRef<Row>()
const keyOf = (row: { sheet: string; row: number }) => `${row.sheet}!${row.row}`
const open = computed(() => list.value?.items.filter((row) => row.status === 'open' && row.direction === 'in') ?? [])
const isDoubted = (row: Row): boolean => listUnanswered(row.twins).length > 0
const confirmed = ref<Record<string, number>>({}) // the excess that the clerk has ticked
const isConfirmed = (row: Row): boolean => confirmed.value[keyOf(row)] === sumExcess(row)
/** Rounding up needs no tick. A payment for which nothing is open does, however small. */
const needsTick = (row: Row): boolean => sumExcess(row) > MOST_ROUNDED_UP || sumExcess(row) === row.open_fen
const lacksTick = (row: Row): boolean => needsTick(row) && !isConfirmed(row)
const ready = computed(() => open.value.filter((row) => !isDoubted(row) && !lacksTick(row) && findParts(row).length))

const receipts = computed(() => open.value.reduce((sum, row) => sum + row.open_fen, 0))
const warned = computed(() => new Set(list.value?.warnings.map(keyOf)))
const left = ref<Schema['BankOutcome'][]>([])
const ROWS_A_REQUEST = 200
let source: File
let storedId: string | undefined

const send = (dry_run: boolean) =>
  want(api.POST('/api/v1/staff/bank-lists', { params: { query: { dry_run } }, body: formOf(source) }))

const storeList = async (): Promise<string> => (storedId ??= (await send(false)).id!)
const proposed = (row: Row): string => (warned.value.has(keyOf(row)) ? '' : (row.proposed_pledge_id ?? '')) // the clerk decides

const read = useAction(async () => {
  list.value = undefined
  left.value = []
  divided.value = {}
  confirmed.value = {}
  booked.value = 0
  storedId = undefined
  source = await snapshotOf(files.value[0]!)
  list.value = await send(true)
  chosen.value = Object.fromEntries(open.value.map((row) => [keyOf(row), proposed(row)]))
})
const book = useAction(async () => {
  const all = ready.value.map((row) => ({ sheet: row.sheet, row: row.row, parts: listParts(row), above_share: sumExcess(row) > 0 }))
  const params = { path: { id: await storeList() } }
  left.value = []
  let entered = 0
  try {
    for (let from = 0; from < all.length; from += ROWS_A_REQUEST) {
      const body = { rows: all.slice(from, from + ROWS_A_REQUEST) }
      const outcome = await want(api.POST('/api/v1/staff/bank-lists/{id}/book', { params, body })).catch(refusedRows)
      entered += outcome.entered.length
      left.value.push(...outcome.refused)
    }
  } finally {
    list.value = await send(true)
  }
  booked.value = entered
})
const booked = ref(0)

/** An answer can settle other rows too, so all that were in doubt are proposed anew. */
async function answer(row: Row, twins: { id: string }[], same: boolean): Promise<void> {
  await answerTwins({ bank_list_id: await storeList(), sheet: row.sheet, row: row.row }, twins, same)
  const settled = new Set(open.value.filter((other) => !isDoubted(other)).map(keyOf))
  list.value = await send(true)
  for (const other of open.value) {
    if (!settled.has(keyOf(other))) chosen.value[keyOf(other)] = proposed(other)
  }
}
const matched = computed(() => list.value?.items.flatMap((row) => row.receipts.filter((v) => v.same_as).map((receipt) => ({ row, receipt }))) ?? [])
const unmatch = useAction((row: Row, receipt: { id: string }) => answer(row, [receipt], false))

/** A request of which no row was entered is refused as a whole, and says why at each row. */
function refusedRows(error: unknown) {
  const refusal = asRefusal(error)
  if (refusal.code !== 'nothing_entered') throw error
  return { entered: [], refused: (refusal.problem as { refused?: Schema['BankOutcome'][] }).refused ?? [] }
}

/** A whole row is sent with its amount too, so that it is refused if a colleague has entered a part meanwhile. */
function findParts(row: Row): Part[] {
  const to = row.candidates.find((c) => c.pledge_id === chosen.value[keyOf(row)])
  return divided.value[keyOf(row)] ?? (to ? [{ to, amount_fen: row.open_fen }] : [])
}
const listParts = (row: Row) => findParts(row).map(({ to, amount_fen }) => ({ pledge_id: to.pledge_id, amount_fen }))
/** By row, by how much its parts exceed what is open. A home may have paid twice within one list. */
const excesses = computed(() => {
  const earlier: Part[] = []
  const byRow = new Map<string, number>()
  for (const row of open.value.filter((each) => !isDoubted(each))) {
    const shares = findParts(row).filter((part) => part.to.may_exceed)
    byRow.set(keyOf(row), shares.reduce((fen, part) => fen + findExcess(part, earlier), 0))
    earlier.push(...shares)
  }
  return byRow
})
const sumExcess = (row: Row): number => excesses.value.get(keyOf(row)) ?? 0

function divide(row: Row, parts: Part[]) {
  divided.value[keyOf(row)] = parts
  chosen.value[keyOf(row)] = ''
}
</script>

<template>
  <PageHead title="对银行流水" lead="把银行导出的流水表选进来，每一笔会找到它是谁的。">
    <template #crumb><RouterLink to="/funds">资金</RouterLink></template>
    <button v-if="open.length" class="go" :disabled="book.busy.value || !ready.length" @click="book.run">登记 {{ ready.length }} 笔到账</button>
  </PageHead>
  <form class="card pick" @submit.prevent="read.run">
    <FileField v-model="files" label="银行流水（Excel、WPS 或 CSV）" :accept="TABLE_FILES" single required />
    <button :class="{ go: !list }" :disabled="read.busy.value">{{ read.busy.value ? '正在读取…' : '读取' }}</button>
  </form>
  <ActionNote :refused="read.refused.value ?? book.refused.value ?? unmatch.refused.value" :done="book.done.value && booked > 0">登记成功，待另一位同事核对后入账。</ActionNote>
  <p v-for="r in left" :key="r.sheet + r.row" class="told late">第 {{ r.row }} 行没有登记：{{ r.message }}</p>
  <ImportPreview v-if="list && list.errors.length + list.warnings.length" class="card" :errors="list.errors" :warnings="list.warnings" error-word="不登记" />
  <section v-if="list" class="card">
    <p>{{ list.rows }} 笔：可登记 {{ open.length }} 笔，共 {{ yuan(receipts) }} 元；支出 {{ list.outgoing }} 笔，已登记 {{ list.valid - list.outgoing - open.length }} 笔，不登记 {{ list.errors.length }} 笔。</p>
    <table v-if="open.length" class="t tight">
      <thead><tr><th>日期</th><th class="n">行</th><th>付款人</th><th>附言</th><th class="n">金额（元）</th><th>对应出资人</th><td /></tr></thead>
      <tbody>
        <tr v-for="row in open" :key="keyOf(row)">
          <td>{{ fullDay(row.on) }}<span v-if="warned.has(keyOf(row))" class="tag wait">请核对</span></td><td class="n">{{ row.row }}</td><td>{{ row.payer }}</td><td class="soft">{{ row.words }}</td><td class="n">{{ yuan(row.amount_fen) }}</td>
          <td>
            <p v-for="v in row.receipts" :key="v.id" class="soft">已登记 {{ v.label }} {{ yuan(v.amount_fen) }} 元</p>
            <p v-if="row.receipts.length">还有 {{ yuan(row.open_fen) }} 元未登记</p>
            <TwinList v-if="row.twins" :twins="row.twins" :answer="(twins, same) => answer(row, twins, same)" />
            <template v-if="divided[keyOf(row)]">
              <p v-for="part in divided[keyOf(row)]" :key="part.to.pledge_id">{{ nameCandidate(part.to) }} {{ yuan(part.amount_fen) }} 元</p>
            </template>
            <template v-else-if="!isDoubted(row)">
              <select v-model="chosen[keyOf(row)]" class="in" :aria-label="`第 ${row.row} 行对应的出资人`"><option value="">不登记</option><option v-for="c in row.candidates" :key="c.pledge_id" :value="c.pledge_id">{{ describeCandidate(c) }}</option></select>
              <small v-if="row.caution" class="late">{{ row.caution }}，请核实</small>
              <small v-else-if="row.words && !chosen[keyOf(row)]" class="soft">交给已结束的筹资的，请先恢复那项筹资，再读取一次</small>
            </template>
            <label v-if="needsTick(row)" class="rounded amber">
              <input v-model="confirmed[keyOf(row)]" type="checkbox" :true-value="sumExcess(row)" :false-value="-1" />
              比应出多 {{ yuan(sumExcess(row)) }} 元，照实登记，多的退还本户
            </label>
            <small v-else-if="sumExcess(row)" class="soft">比应出多 {{ yuan(sumExcess(row)) }} 元，照实登记</small>
          </td>
          <td class="n row-actions">
            <template v-if="divided[keyOf(row)]">
              <button class="link" @click="dividing = row">修改</button>
              <button class="link" @click="delete divided[keyOf(row)]">不登记</button>
            </template>
            <button v-else-if="!isDoubted(row)" class="link" @click="dividing = row">{{ row.proposed_parts.length ? `分给 ${row.proposed_parts.length} 户` : '另选或分户' }}</button>
          </td>
        </tr>
      </tbody>
    </table>
    <p v-else class="soft">没有要登记的到账。</p>
    <p v-for="{ row, receipt } in matched" :key="keyOf(row) + receipt.id" class="hint">
      第 {{ row.row }} 行已认定与凭证 {{ receipt.same_as }}（{{ receipt.label }}，{{ yuan(receipt.amount_fen) }} 元）是同一笔。
      <button class="link" :disabled="unmatch.busy.value" @click="unmatch.run(row, receipt)">改为另一笔</button>
    </p>
  </section>
  <BankParts v-if="dividing" :row="dividing" :chosen="divided[keyOf(dividing)]" @divided="divide(dividing, $event)" @close="dividing = undefined" />
</template>

<style scoped>
.pick { display: flex; gap: 12px; align-items: end; }
.rounded { display: flex; gap: 6px; align-items: center; margin-top: 4px; }
.rounded input { width: 16px; height: 16px; margin: 0; }
</style>
