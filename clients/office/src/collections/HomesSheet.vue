<script setup lang="ts">
import { nextTick, ref } from 'vue'
import PrintSheet from '../parts/PrintSheet.vue'
import OwnerPhones from '../registry/OwnerPhones.vue'
import { opening } from '../registry/reveal'
import { fullDayAndTime, yuan } from '../words'
import { findReply, type Detail, type Home } from './collection'

// Prints the homes that the table shows. Names and numbers are on the sheet while the table has them open; the
// reason of an exemption and the registry's remarks never are.
const props = defineProps<{ collection: Detail; homes: Home[]; selection: string }>()
const SUMS = { asked_fen: '应出', received_fen: '已交', arriving_fen: '待复核', unpaid_fen: '还差' } as const
const printedAt = ref<Date>()
const total = (field: keyof typeof SUMS): number => props.homes.reduce((fen, home) => fen + home[field], 0)

function describe(home: Home): string {
  const refund = home.refund_claim_fen && `应退 ${yuan(home.refund_claim_fen)} 元`
  return [home.exempt && '免交', findReply(home)?.words, refund].filter(Boolean).join('，')
}

async function print(): Promise<void> {
  printedAt.value = new Date()
  await nextTick()
  window.addEventListener('afterprint', () => (printedAt.value = undefined), { once: true })
  window.print()
}
</script>

<template>
  <button type="button" class="link print" @click="print">打印此表</button>
  <PrintSheet v-if="printedAt">
    <h1>{{ collection.scope.label }}“{{ collection.title }}”各户交款情况</h1>
    <p>{{ selection || '全部' }}，{{ homes.length }} 户。单位：元。{{ fullDayAndTime(printedAt) }} 打印。</p>
    <table>
      <thead>
        <tr>
          <td :colspan="opening ? 7 : 6" class="caution">
            仅供工作人员使用，不得张贴、拍照外传或给其他住户看。{{ opening ? '含姓名和电话，用后销毁。' : '' }}
          </td>
        </tr>
        <tr>
          <th>房屋</th>
          <th v-if="opening">产权人和电话</th>
          <th v-for="head in SUMS" :key="head" class="n">{{ head }}</th>
          <th>说明</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="home in homes" :key="home.property_id">
          <td class="home-label">{{ home.label }}</td>
          <td v-if="opening"><OwnerPhones :home-id="home.property_id" without-remark>未打开</OwnerPhones></td>
          <td v-for="(_, field) in SUMS" :key="field" class="n">{{ home[field] ? yuan(home[field]) : '' }}</td>
          <td>{{ describe(home) }}</td>
        </tr>
        <tr>
          <th :colspan="opening ? 2 : 1">合计</th>
          <th v-for="(_, field) in SUMS" :key="field" class="n">{{ yuan(total(field)) }}</th>
          <td />
        </tr>
      </tbody>
    </table>
  </PrintSheet>
</template>

<style scoped>
.print {
  font-size: 13px;
  font-weight: 400;
  white-space: nowrap;
}
h1 {
  font-size: 15pt;
}
p,
table {
  margin-top: 6pt;
  font-size: 10.5pt;
}
table {
  width: 100%;
  border-collapse: collapse;
}
tr {
  break-inside: avoid;
}
th,
td {
  padding: 3pt 5pt;
  border: 1px solid #666;
}
th:not(.n) {
  text-align: left;
}
.home-label {
  white-space: nowrap;
}
.caution {
  padding: 12pt 0 4pt;
  border: 0;
}
</style>
