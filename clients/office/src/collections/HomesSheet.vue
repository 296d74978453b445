<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { describeBeside, type Takings } from '../funds/takings'
import PrintSheet from '../parts/PrintSheet.vue'
import OwnerPhones from '../registry/OwnerPhones.vue'
import { opening } from '../registry/reveal'
import { fullDayAndTime, yuan } from '../words'
import { findReply, type Detail, type Home } from './collection'

// Prints the homes that the table shows. Names and numbers are on the sheet while the table has them open; the
// reason of an exemption and the registry's remarks never are.
const props = defineProps<{
  collection: Detail
  homes: Home[]
  selection: string
  leftOut: string
  isLoading: boolean
}>()
const SUMS = { asked_fen: '应出', received_fen: '已收', arriving_fen: '待复核', unpaid_fen: '还差' } as const
const printedAt = ref<Date>()
const isRequested = ref(false)
const unopened = computed(
  (): number => props.homes.filter((home) => opening.value?.homes.has(home.property_id) === false).length,
)
const total = (field: keyof typeof SUMS | keyof Takings): number =>
  props.homes.reduce((fen, home) => fen + home[field], 0)
const BESIDE = ['refunded_fen', 'surplus_refunded_fen', 'overpaid_fen', 'in_kind_fen'] as const
const besideTotal = computed((): string =>
  describeBeside(Object.fromEntries(BESIDE.map((field) => [field, total(field)]))),
)

/** A payment that awaits its check comes before the home's reply, so that nobody rings a home that has paid. */
function describePayment(home: Home): string | undefined {
  const reply = findReply(home)?.words
  if (!home.arriving_fen) return reply
  return home.unpaid_fen ? ['已交一部分，待复核', reply].filter(Boolean).join('，') : '已交，待复核'
}

function describe(home: Home): string {
  const refund = home.refund_claim_fen && `应退 ${yuan(home.refund_claim_fen)} 元`
  return [home.exempt && '免交', describeBeside(home), describePayment(home), refund].filter(Boolean).join('，')
}

async function print(): Promise<void> {
  isRequested.value = false
  printedAt.value = new Date()
  await nextTick()
  window.addEventListener('afterprint', () => (printedAt.value = undefined), { once: true })
  window.print()
}

// Printing waits for the names and numbers that are still being read.
watch(
  () => isRequested.value && !props.isLoading,
  (isReady) => isReady && print(),
)
</script>

<template>
  <button type="button" class="link print" @click="isRequested = true">
    {{ isRequested ? '读完电话就打印…' : '打印此表' }}
  </button>
  <PrintSheet v-if="printedAt">
    <h1>{{ collection.scope.label }}“{{ collection.title }}”各户交款情况</h1>
    <p>{{ selection || '全部' }}，{{ homes.length }} 户。单位：元。{{ fullDayAndTime(printedAt) }} 打印。</p>
    <p v-if="leftOut" class="incomplete">本表不全：{{ leftOut }}要印全，请点“显示全部楼栋”再打印。</p>
    <p v-if="unopened" class="incomplete">有 {{ unopened }} 户的姓名和电话未能打开，原因见屏幕上的提示。</p>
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
          <td>{{ besideTotal }}</td>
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
.incomplete {
  padding: 4pt 6pt;
  border: 2px solid #000;
  font-weight: 700;
}
.home-label {
  white-space: nowrap;
}
.caution {
  padding: 12pt 0 4pt;
  border: 0;
}
</style>
