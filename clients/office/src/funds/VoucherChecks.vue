<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import DeedButton from '../parts/DeedButton.vue'
import FileLinks from '../parts/FileLinks.vue'
import { CODES, day, yuan } from '../words'
import { filesOf, nameOf } from './purpose'
import TwinList from './TwinList.vue'
import { answerTwins, listUnanswered, type Twin } from './twins'

// What one person entered and another books: everything, or what belongs to one purpose.
const props = defineProps<{ purposeId?: string }>()
const emit = defineEmits<{ checked: [] }>()
const waiting = useQuery(() =>
  want(api.GET('/api/v1/staff/receipts', { params: { query: { page_size: 200, purpose_id: props.purposeId } } })),
)
defineExpose({ refresh: waiting.refresh })

const rows = computed(() => [
  ...(waiting.data.value?.items ?? []).map((v) => ({
    ...v,
    of: 'receipts' as const,
    what: `${CODES.voucher[v.kind]}，${CODES.source[v.source]}`,
    who: v.details!.contributor ? `${nameOf(v.details!.contributor)} ${v.payer?.names ?? ''}`.trim() : v.details!.payee,
    purpose: v.details!.purpose_label,
    link: `/funds/${v.details!.purpose.type}/${v.details!.purpose.id}`,
    files: filesOf(v, v.details!.file_ids),
    warnings: v.warnings?.filter((w) => w.code !== 'possible_duplicate'), // TwinList says that
  })),
  ...(waiting.data.value?.fund_raises.items ?? []).map((r) => ({
    ...r,
    of: 'fund-raises' as const,
    what: r.reverses ? '冲销续筹' : '续筹',
    who: r.label,
    purpose: r.estate + '维修资金',
    link: '/homes/' + r.property_id,
    files: [],
    warnings: [],
    twins: [],
  })),
])
type Row = (typeof rows.value)[number]
const total = computed(() => (waiting.data.value?.total ?? 0) + (waiting.data.value?.fund_raises.total ?? 0))

async function changed() {
  await waiting.refresh()
  emit('checked')
}
const check = useAction(async ({ of, id }: Row) => {
  await want(api.POST(`/api/v1/staff/${of}/{id}/check`, { params: { path: { id } } }))
  await changed()
})
async function reject({ of, id }: Row, reason: string) {
  await want(api.POST(`/api/v1/staff/${of}/{id}/reject`, { params: { path: { id } }, body: { reason } }))
  await changed()
}
async function answer({ id }: Row, twins: Twin[], same: boolean): Promise<void> {
  await answerTwins({ receipt_id: id }, twins, same)
  await changed()
}
</script>

<template>
  <section v-if="total" class="card">
    <h2>凭证待复核 <small>{{ total }} 笔尚未入账，请登记人以外的同事对照单据核对</small></h2>
    <table class="t tight">
      <thead>
        <tr>
          <th>交款人或收款方</th>
          <th>用途</th>
          <th>凭证号</th>
          <th>日期和登记人</th>
          <th class="n">金额（元）</th>
          <td />
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows" :key="row.id">
          <td>{{ row.who }}<br /><small class="soft">{{ row.what }}</small></td>
          <td>
            <RouterLink :to="row.link">{{ row.purpose }}</RouterLink><br /><small class="soft">{{ row.note }}</small>
            <p v-for="w in row.warnings" :key="w.code" class="told">{{ w.message }}</p>
            <TwinList v-if="row.twins?.length" :twins="row.twins" :answer="(twins, same) => answer(row, twins, same)" />
          </td>
          <td>{{ row.reference }}<br /><FileLinks :paths="row.files" words="查看单据" /></td>
          <td>{{ day(row.received_on) }}<br /><small class="soft">{{ row.entered_staff.name }}</small></td>
          <td class="n">{{ yuan(row.amount_fen) }}</td>
          <td class="n row-actions">
            <DeedButton words="退回" title="退回这一笔？" reason="退回原因" :run="(reason) => reject(row, reason)">
              {{ row.reference }}，{{ yuan(row.amount_fen) }} 元。退回后由登记人重新登记。
            </DeedButton>
            <button
              class="go"
              :disabled="check.busy.value || listUnanswered(row.twins).length > 0"
              :aria-label="'核对无误，入账 ' + row.reference"
              @click="check.run(row)"
            >
              无误，入账
            </button>
          </td>
        </tr>
      </tbody>
    </table>
    <p v-if="total > rows.length" class="hint">显示最早的 {{ rows.length }} 笔，复核后显示其余。</p>
    <ActionNote :refused="check.refused.value" />
  </section>
</template>
