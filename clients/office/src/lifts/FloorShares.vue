<script setup lang="ts">
import { computed } from 'vue'
import { shortYuan } from '../funds/till'
import HundredthsInput from '../parts/HundredthsInput.vue'
import { listFloorShares, pays, type ShareRow } from './floorShares'
import { changeHousehold, findHousehold, sumOf, usesFloors } from './terms'
import type { Door, Household, Plan, Terms } from './terms'

// What each floor of a stairwell pays under the terms being typed, and the compensation of homes that pay nothing.
// While the terms are refused, the rows of the last result stay without their sums, so that no field goes away.
const props = defineProps<{ doors: Door[]; terms: Terms; result?: Plan; isRefused: boolean }>()
const households = defineModel<Household[]>('households', { required: true })

const floors = computed(() => listFloorShares(props.doors, props.terms, props.result?.shares))
const shares = computed(() => (props.isRefused ? [] : (props.result?.shares ?? [])))
const net = computed(() => sumOf(shares.value.map((share) => share.share_fen)))
const back = computed(() => sumOf(shares.value.map((share) => share.back_fen)))
const advances = computed(() => !!props.result?.shares.some((share) => share.back_fen))
const most = computed(() => Math.max(1, ...shares.value.map((share) => share.share_fen)))
const weightHead = computed(() => (props.terms.sharing.mode === 'percent_by_floor' ? '比例' : '系数'))
const show = (fen?: number): string => (shares.value.length && fen !== undefined ? shortYuan(fen) : '—')
const widthOf = ({ share }: ShareRow): string =>
  shares.value.length && share ? `${(100 * share.share_fen) / most.value}%` : '0'
const compensationOf = (door: Door) => findHousehold(households.value, door).compensation_fen || undefined

function compensate(door: Door, compensation_fen?: number): void {
  households.value = changeHousehold(households.value, door, { compensation_fen })
}
</script>

<template>
  <table class="shares" aria-label="各户出多少">
    <thead>
      <tr>
        <th>楼层</th>
        <th v-if="usesFloors(terms.sharing)">{{ weightHead }}</th>
        <th>门牌</th>
        <template v-if="advances">
          <th class="n">每户先交</th>
          <th class="n">补贴到了退回</th>
        </template>
        <th class="n">{{ advances ? '每户最后实出' : '每户出' }}</th>
        <td class="bar" />
      </tr>
    </thead>
    <tbody v-for="floor in floors" :key="floor.name" :class="{ divided: floor.rows.length > 1 }">
      <tr v-for="(row, i) in floor.rows" :key="row.doors[0]!.property_id" :class="{ free: row.isFree }">
        <th v-if="i === 0" scope="rowgroup" :rowspan="floor.rows.length">{{ floor.name }}</th>
        <td v-if="usesFloors(terms.sharing)" class="soft">{{ row.weight }}</td>
        <td class="rooms">
          {{ row.doors.map((door) => door.room).join('、') }}
          <small v-if="!row.isFree && row.share?.compensation_fen" class="soft">
            另得补偿 {{ show(row.share.compensation_fen) }}
          </small>
        </td>
        <td v-if="row.isFree" :colspan="advances ? 4 : 2">
          <div class="compensation">
            <span class="soft">{{ row.share!.joins ? '不出资' : '不参加' }}，</span>给这户补偿
            <span class="amount">
              <HundredthsInput
                :model-value="compensationOf(row.doors[0]!)"
                unit="元"
                placeholder="没有就不填"
                :aria-label="'给这户补偿：' + row.doors[0]!.label"
                @update:model-value="compensate(row.doors[0]!, $event)"
              />
            </span>
            <small v-if="compensationOf(row.doors[0]!)" class="soft">保存后，问这户接不接受</small>
          </div>
        </td>
        <template v-else>
          <template v-if="advances">
            <td class="n">{{ show(row.share && row.share.share_fen + row.share.back_fen) }}</td>
            <td class="n">{{ show(row.share?.back_fen) }}</td>
          </template>
          <td class="n net">{{ show(row.share?.share_fen) }}</td>
          <td class="bar"><i :style="{ width: widthOf(row) }" /></td>
        </template>
      </tr>
    </tbody>
    <tfoot v-if="shares.length">
      <tr>
        <th scope="row" :colspan="usesFloors(terms.sharing) ? 2 : 1">合计</th>
        <td>{{ shares.filter(pays).length }} 户出资</td>
        <template v-if="advances">
          <td class="n">{{ show(net + back) }}</td>
          <td class="n">{{ show(back) }}</td>
        </template>
        <td class="n net">{{ show(net) }}</td>
        <td />
      </tr>
    </tfoot>
  </table>
</template>

<style scoped>
.shares {
  width: 100%;
  border-collapse: collapse;
  font-size: 15px;
}
th,
td {
  height: 46px;
  padding: 0 0 0 14px;
  white-space: nowrap;
}
th {
  text-align: left;
}
thead th:first-child,
tbody th,
tfoot th {
  padding-left: 20px;
}
thead th,
thead td {
  height: 30px;
  background: var(--ground);
  color: var(--ink-2);
  font-size: 13px;
  font-weight: 400;
}
th.n {
  text-align: right;
}
tbody {
  border-top: 1px solid var(--line);
}
.divided th,
.divided td {
  height: 30px;
}
tfoot {
  border-top: 1px solid var(--ink-3);
  font-weight: 600;
}
small {
  font-size: 13px;
}
.rooms {
  white-space: normal;
}
.rooms small {
  display: block;
}
.net {
  font-size: 18px;
  font-weight: 600;
}
.bar {
  width: 20%;
  padding: 0 20px;
}
.bar i {
  display: block;
  height: 14px;
  border-radius: 3px;
  background: var(--brand);
}
.free {
  background: #f8faf9;
}
.compensation {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  padding: 4px 0;
}
.amount {
  position: relative;
  width: 132px;
  margin: 0 12px 0 10px;
}
.amount::after {
  position: absolute;
  top: 9px;
  right: 10px;
  color: var(--ink-2);
  font-size: 13px;
  content: '元';
}
.amount :deep(.in) {
  height: 38px;
  margin: 0;
  padding-right: 28px;
  font-size: 18px;
  font-weight: 600;
}
.amount :deep(.in::placeholder) {
  font-size: 13px;
  font-weight: 400;
}
</style>
