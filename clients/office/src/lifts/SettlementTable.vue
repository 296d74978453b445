<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { yuan } from '../words'

// A settlement's way from the cost to each balance. The slot holds what can be done for a party.
type Party = Schema['StaffSettledPartyBody']
const props = defineProps<{ settlement: Schema['StaffSettlementBody'] }>()
defineSlots<{ default?: (props: { party: Party }) => unknown }>()
const formula = computed(() => {
  const s = props.settlement
  const inKind = s.in_kind_fen ? ` ＋ 投工捐物 ${yuan(s.in_kind_fen)}` : ''
  return `已支出 ${yuan(s.spent_fen)}${inKind} ＋ 待付 ${yuan(s.unpaid_fen)} － 补贴等 ${yuan(s.outside_fen)} ＝`
})
const parties = computed(() => [...props.settlement.homes, ...props.settlement.givers.filter((g) => g.balance_fen)])
const positive = (fen: number): string => (fen > 0 ? yuan(fen) : '')
</script>

<template>
  <div>
    <p>
      {{ formula }} <b>各户共担 {{ yuan(settlement.burden_fen) }} 元</b>
    </p>
    <p v-if="!settlement.shares_fen" class="told">
      协议没有生效，按各户所交的比例分担，任何一户都不用补交。
      <template v-if="settlement.uncovered_fen">另有 {{ yuan(settlement.uncovered_fen) }} 元无人承担。</template>
    </p>
    <table class="t tight">
      <thead>
        <tr>
          <th>出资人</th>
          <th v-for="head in ['协议分摊额', '应承担', '已交', '应补', '应退']" :key="head" class="n">{{ head }}</th>
          <td v-if="$slots.default" />
        </tr>
      </thead>
      <tbody>
        <tr v-for="party in parties" :key="party.property_id ?? party.pledge_id">
          <td>{{ party.label }}</td>
          <td class="n">{{ positive(party.share_fen) }}</td>
          <td class="n">{{ yuan(party.part_fen) }}</td>
          <td class="n">{{ yuan(party.paid_fen) }}</td>
          <td class="n">
            <s v-if="party.paused" class="soft">{{ positive(party.balance_fen) }}</s>
            <b v-else>{{ positive(party.balance_fen) }}</b>
          </td>
          <td class="n">
            <s v-if="settlement.outdated" class="soft">{{ positive(-party.balance_fen) }}</s>
            <b v-else>{{ positive(-party.balance_fen) }}</b>
          </td>
          <td v-if="$slots.default" class="n row-actions"><slot :party="party" /></td>
        </tr>
      </tbody>
    </table>
    <p v-if="!settlement.outdated && parties.some((party) => party.paused)" class="hint">
      划去的金额暂不收取：业主表决结果待定的，等街道处理；该户的签字已失效的，重新签字以后才计入。
    </p>
    <p v-if="parties.some((party) => party.requested_fen)" class="hint">
      超过协议分摊额的部分可以先交；本户在手机上或者签字同意以后，才算欠款，才列入“提醒交款”。
    </p>
  </div>
</template>
