<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useAction } from '../api/action'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import { asRefusal } from '../api/refusal'
import ActionNote from '../parts/ActionNote.vue'
import LineIcon from '../parts/LineIcon.vue'
import { sortForBooking, toRaiseRow, toVoucherRow, type CheckRow } from './checks'
import { shortYuan, type Till } from './till'
import type { Voucher } from './twins'
import VoucherRow from './VoucherRow.vue'

// What one person entered and another books: everything, or what belongs to one purpose. With a till it lets
// the clerk correct her own receipts, and with a collection's it also lists what was checked today.
const props = defineProps<{ purposeId?: string; till?: Till }>()
const emit = defineEmits<{ checked: []; correct: [voucher: Voucher] }>()
const isNarrow = props.till?.of === 'collection'
const list = useQuery(() => {
  const collectionId = isNarrow ? props.till?.id : undefined
  const query = { page_size: 200, purpose_id: props.purposeId, collection_id: collectionId, with_today: isNarrow }
  return want((props.till ? allPages : api).GET('/api/v1/staff/receipts', { params: { query } }))
})

const rows = computed((): CheckRow[] => [
  ...(list.data.value?.items ?? []).map(toVoucherRow),
  ...(list.data.value?.fund_raises.items ?? []).map(toRaiseRow),
])
const total = computed((): number => (list.data.value?.total ?? 0) + (list.data.value?.fund_raises.total ?? 0))
const waiting = computed(() => rows.value.filter((row) => row.paper.status === 'entered'))
const reversals = computed((): Voucher[] => waiting.value.flatMap(({ voucher }) => (voucher?.reverses ? [voucher] : [])))
const hasTicks = computed((): boolean => rows.value.some((row) => row.paper.may_check))
const showsPapers = ref(false)
defineExpose({ refresh: list.refresh, hasTicks })

const ticks = reactive<Record<string, boolean>>({})
const isTicked = (row: CheckRow): boolean => row.isTickable && (ticks[row.key] ?? !row.isDoubted)
const ticked = computed(() => rows.value.filter(isTicked))
const hasPlainRows = computed((): boolean => rows.value.some((row) => row.isTickable && !row.isDoubted))

/** A row with a warning is only ever ticked by itself. */
function tickAll(event: Event): void {
  const { checked } = event.target as HTMLInputElement
  for (const row of rows.value) ticks[row.key] = checked && !row.isDoubted
}

/** Money that comes in and money that goes out have no common sum. */
function describeSum(some: CheckRow[]): string {
  const kinds = new Set(some.map((row) => row.voucher?.kind ?? row.what))
  return kinds.size === 1 ? `，共 ${shortYuan(some.reduce((fen, row) => fen + row.paper.amount_fen, 0))} 元` : ''
}

const isCorrectable = ({ voucher }: CheckRow): boolean =>
  !!props.till &&
  voucher?.kind === 'receipt' &&
  voucher.status === 'entered' &&
  !voucher.may_check &&
  !!voucher.details?.contributor?.property_id

async function changed(): Promise<void> {
  await list.refresh()
  emit('checked')
}

function book({ paper, voucher }: CheckRow): Promise<unknown> {
  const path = { id: paper.id }
  if (!voucher) return want(api.POST('/api/v1/staff/fund-raises/{id}/check', { params: { path } }))
  return want(api.POST('/api/v1/staff/receipts/{id}/check', { params: { path, query: { version: voucher.version } } }))
}

const refusals = ref<string[]>([])
const check = useAction(async (): Promise<void> => {
  refusals.value = []
  try {
    for (const row of sortForBooking(ticked.value)) {
      await book(row).catch((error: unknown) => {
        const refusal = asRefusal(error)
        if (refusal.status !== 409) throw refusal
        refusals.value.push(`${row.who} ${shortYuan(row.paper.amount_fen)} 元：${refusal.message}`)
      })
    }
  } finally {
    await changed()
  }
})
</script>

<template>
  <section v-if="total || isNarrow || refusals.length" class="card flat voucher-checks">
    <h2>
      <LineIcon name="list-checks" />{{ isNarrow ? '今天的和待复核的' : '凭证待复核' }} <small>{{ total }} 笔</small>
      <span v-if="isNarrow" class="links">
        <button v-if="total" class="link" :aria-pressed="showsPapers" @click="showsPapers = !showsPapers">
          看收据号
        </button>
        <RouterLink :to="{ query: { do: 'entries' } }" replace>以前的</RouterLink>
      </span>
    </h2>
    <div class="rows">
      <table v-if="total">
        <thead>
          <tr>
            <td v-if="hasTicks">
              <input type="checkbox" aria-label="全选" :checked="ticked.length > 0" :disabled="!ticked.length && !hasPlainRows" @change="tickAll" />
            </td>
            <th v-if="isNarrow">门牌</th>
            <th v-for="head in isNarrow ? [] : ['交款人或收款方', ...(purposeId ? [] : ['用途']), '凭证号', '日期和登记人']" :key="head">
              {{ head }}
            </th>
            <th class="n">应出</th>
            <th class="n">{{ isNarrow ? '金额' : '金额（元）' }}</th>
            <td colspan="2" />
          </tr>
        </thead>
        <VoucherRow
          v-for="row in rows"
          :key="row.paper.id"
          :model-value="isTicked(row)"
          :row="row"
          :has-ticks="hasTicks"
          :is-narrow="isNarrow"
          :names-purpose="!purposeId"
          :shows-paper="showsPapers"
          :is-correctable="isCorrectable(row)"
          :is-being-reversed="reversals.some((reversal) => reversal.reverses === row.paper.id)"
          @update:model-value="ticks[row.key] = $event"
          @correct="emit('correct', row.voucher!)"
          @changed="changed"
        />
      </table>
      <p v-else-if="list.data.value" class="soft">今天还没有登记，也没有待复核的。</p>
      <p v-if="total > rows.length" class="hint">显示最早的 {{ rows.length }} 笔，复核后显示其余。</p>
    </div>
    <p v-if="refusals.length" class="told" role="alert">
      <span v-for="refusal in refusals" :key="refusal">{{ refusal }}。</span>
    </p>
    <ActionNote :refused="check.refused.value ?? list.failed.value" />
    <footer v-if="hasTicks">
      <span role="status">已选 {{ ticked.length }} 笔{{ describeSum(ticked) }}</span>
      <button class="go" :disabled="check.busy.value || !ticked.length" @click="check.run()">
        <LineIcon name="check-check" /> 复核无误，入账
      </button>
    </footer>
    <footer v-else-if="waiting.length">
      <span>{{ waiting.length }} 笔待复核{{ describeSum(waiting) }}</span>
      <span class="amber"><LineIcon name="hourglass" /> 等同事复核</span>
    </footer>
  </section>
</template>

<style scoped>
.voucher-checks { display: flex; flex-direction: column; }
.links { display: flex; gap: 16px; margin-left: auto; font-size: 13px; font-weight: 400; }
.rows { flex: 1 1 auto; min-height: 0; overflow: auto; }
.rows > p { padding: 0 20px 12px; }
table { width: 100%; border-collapse: collapse; }
thead th, thead td { position: sticky; top: 0; height: 30px; padding: 0 0 0 10px; background: var(--ground); color: var(--ink-2); font-size: 13px; font-weight: 400; white-space: nowrap; }
thead th:not(.n) { text-align: left; }
thead tr > :first-child { padding-left: 20px; }
input { display: block; width: 16px; height: 16px; margin: 0; accent-color: var(--brand); }
.told { flex: none; max-height: 96px; overflow: auto; border-radius: 0; }
footer { display: flex; flex: none; align-items: center; justify-content: space-between; gap: 12px; height: 54px; padding: 0 20px; border-top: 1px solid var(--line); }
</style>
