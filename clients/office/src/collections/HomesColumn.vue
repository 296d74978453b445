<script setup lang="ts">
import { computed } from 'vue'
import { shortYuan } from '../funds/till'
import LineIcon from '../parts/LineIcon.vue'
import OwnerPhones from '../registry/OwnerPhones.vue'
import { opening } from '../registry/reveal'
import { area } from '../words'
import { findReply, groupByStairwell, type Home } from './collection'

// One column of a collection's homes, under the names of their stairwells.
const props = defineProps<{
  homes: Home[]
  isDraft: boolean
  chosen?: string // the home whose payment is being typed
}>()
defineEmits<{ open: [home: Home]; refund: [home: Home] }>()
const stairwells = computed(() => groupByStairwell(props.homes))
</script>

<template>
  <table>
    <tbody v-for="stairwell in stairwells" :key="stairwell[0]!.property_id">
      <tr>
        <th>{{ stairwell[0]!.building }}{{ stairwell[0]!.unit }}</th>
        <th class="n">应出</th>
        <th class="n">{{ isDraft ? '面积（㎡）' : '已收' }}</th>
        <th class="reply">{{ isDraft ? '原因' : '居民回复' }}</th>
      </tr>
      <template v-for="home in stairwell" :key="home.property_id">
        <tr :class="{ chosen: home.property_id === chosen }">
          <td>
            <button class="link" :aria-label="home.label" @click="$emit('open', home)">{{ home.room }}</button>
          </td>
          <td class="n" :class="{ soft: home.exempt }">{{ home.exempt ? '免交' : shortYuan(home.asked_fen) }}</td>
          <td v-if="isDraft" class="n">{{ home.area_m2 ? area(home.area_m2) : '不明' }}</td>
          <td v-else class="n">
            <small v-if="home.open_fen < home.asked_fen && home.unpaid_fen && !home.arriving_fen" class="missing"
              >差 {{ shortYuan(home.unpaid_fen) }}
            </small>
            <b v-if="!home.open_fen && (home.received_fen || home.in_kind_fen)" class="met-w">
              <LineIcon name="check" /> {{ shortYuan(home.received_fen) }}
            </b>
            <b v-else-if="home.received_fen">{{ shortYuan(home.received_fen) }}</b>
            <span v-else-if="!home.arriving_fen && !home.exempt" class="soft">—</span>
            <small v-if="home.in_kind_fen" class="short">另有折价 {{ shortYuan(home.in_kind_fen) }}</small>
            <small v-if="home.refunded_fen" class="short">已退 {{ shortYuan(home.refunded_fen) }}</small>
            <small v-if="home.overpaid_fen" class="short">多交 {{ shortYuan(home.overpaid_fen) }}</small>
            <div v-if="home.arriving_fen" class="soft"><small>待复核</small> {{ shortYuan(home.arriving_fen) }}</div>
          </td>
          <td class="reply">
            <template v-if="isDraft">{{ home.reason }}</template>
            <small v-else-if="home.reversing_fen">冲销待复核</small>
            <template v-else-if="home.refund_claim_fen">
              <span v-if="home.said_paid_on" class="tag wait">说已交</span>
              <button v-if="home.refund_due_fen" class="link late" @click="$emit('refund', home)">
                退还 {{ shortYuan(home.refund_due_fen) }} 元
              </button>
              <small v-if="home.refund_claim_fen > home.refund_due_fen" class="short">
                应退 {{ shortYuan(home.refund_claim_fen) }} 元，结余不足
              </small>
              <small v-if="home.leaving_fen" class="short">另有 {{ shortYuan(home.leaving_fen) }} 元退还待复核</small>
            </template>
            <small v-else-if="home.leaving_fen">退还待复核</small>
            <span v-else-if="findReply(home)" class="tag" :class="findReply(home)!.look">{{
              findReply(home)!.words
            }}</span>
          </td>
        </tr>
        <tr v-if="opening?.homes.get(home.property_id)">
          <td colspan="4" class="phones"><OwnerPhones :home-id="home.property_id" /></td>
        </tr>
      </template>
    </tbody>
  </table>
</template>

<style scoped>
table {
  width: 100%;
  border-collapse: collapse;
}
th,
td {
  height: 30px;
  padding: 0 0 0 8px;
}
th {
  background: var(--ground);
  color: var(--ink-2);
  font-size: 13px;
  font-weight: 400;
  white-space: nowrap;
}
th:not(.n) {
  text-align: left;
}
td {
  height: 31px;
  border-top: 1px solid var(--line);
}
tr > :first-child {
  padding-left: 20px;
}
.reply {
  width: 30%;
  padding: 0 8px 0 16px;
}
.phones {
  height: auto;
  padding-bottom: 4px;
  border-top: 0;
}
.chosen {
  background: var(--brand-soft);
}
small {
  color: var(--ink-2);
  font-size: 13px;
}
.missing {
  margin-right: 8px;
}
th:first-child {
  width: 24%;
}
th:nth-child(2) {
  width: 15%;
}
.short {
  display: block;
}
</style>
