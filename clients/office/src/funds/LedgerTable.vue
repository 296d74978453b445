<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import DeedDialog from '../parts/DeedDialog.vue'
import PageTurner from '../parts/PageTurner.vue'
import { CODES, day, yuan } from '../words'
import { nameVoucher } from './offers'
import type { Entry } from './purpose'
import { LEDGER_PAGE_SIZE } from './useLedger'

defineProps<{ items: Entry[]; total: number }>()
const emit = defineEmits<{ changed: [] }>()
const page = defineModel<number>('page') // unset where items holds all entries
const wrong = ref<Entry>()

/** A reversal stands as a negative sum in the column of what it cancels. A transfer only moves spending. */
function listSums({ kind, in_fen, out_fen }: Entry): [income: number, spending: number] {
  if (kind === 'reversal') return [-out_fen, -in_fen]
  return kind === 'transfer' ? [0, out_fen - in_fen] : [in_fen, out_fen]
}
const showSum = (fen: number): string => (fen ? (fen < 0 ? '−' : '') + yuan(Math.abs(fen)) : '')

async function reverse(reason: string) {
  await want(api.POST('/api/v1/staff/receipts/{id}/reverse', { params: { path: { id: wrong.value!.id } }, body: { reason } }))
  emit('changed')
}
</script>

<template>
  <section class="card">
    <h2>收支明细 <small>{{ total }} 笔</small><slot /></h2>
    <p v-if="!items.length" class="soft">暂无入账的收支。</p>
    <table v-else class="t tight">
      <thead><tr><th>日期</th><th>内容</th><th>交款人或收款方</th><th>凭证号</th><th class="n">收入（元）</th><th class="n">支出（元）</th><td /></tr></thead>
      <tbody>
        <tr v-for="i in items" :key="i.id">
          <td>{{ day(i.on) }}</td><td>{{ nameVoucher(i) }} <span class="soft">{{ CODES.source[i.source] }}</span></td><td>{{ i.label || i.name || i.payee }} <span class="soft">{{ i.note }}</span><div v-if="i.charged_fen && i.charged_fen < (i.in_fen || i.out_fen)" class="soft">其中本项筹资 {{ yuan(i.charged_fen) }} 元</div></td><td>{{ i.reference }}</td>
          <td v-if="i.source === 'in_kind'" colspan="2" class="n soft">折价 {{ yuan(i.in_fen || i.out_fen) }} 元，不是钱</td>
          <template v-else><td v-for="(fen, column) in listSums(i)" :key="column" class="n" :class="{ late: fen < 0 }">{{ showSum(fen) }}</td></template>
          <td class="n"><span v-if="i.reversed" class="soft">已冲销</span><span v-else-if="i.reversing" class="tag wait">冲销待复核</span><button v-else-if="i.kind !== 'reversal' && i.kind !== 'transfer'" class="link" :aria-label="'冲销 ' + i.reference" @click="wrong = i">冲销</button></td>
        </tr>
      </tbody>
    </table>
    <PageTurner v-if="page && total > LEDGER_PAGE_SIZE" v-model="page" :total="total" :size="LEDGER_PAGE_SIZE" unit="笔" />
    <DeedDialog v-if="wrong" title="冲销这一笔？" deed="冲销" stay="不冲销" reason="冲销原因" :run="reverse" @close="wrong = undefined">
      <p>{{ wrong.reference }}，{{ yuan(wrong.in_fen || wrong.out_fen) }} 元。原来的一笔仍然列出，另记一笔相反的，由另一个人核对后入账。</p>
    </DeedDialog>
  </section>
</template>
