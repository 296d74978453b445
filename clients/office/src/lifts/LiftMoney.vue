<script setup lang="ts">
import { computed } from 'vue'
import { allPages, want } from '../api/client'
import { useQuery } from '../api/query'
import { describeBeside } from '../funds/takings'
import { shortYuan } from '../funds/till'
import ActionNote from '../parts/ActionNote.vue'
import BarLine from '../parts/BarLine.vue'
import BigFigure from '../parts/BigFigure.vue'
import LineIcon from '../parts/LineIcon.vue'
import { fullDay } from '../words'
import { isAboutPayments, listRows } from './homes'
import { sumOf, type Page } from './terms'

// What a variant costs and, once homes pay, what has come in and gone out.
const props = defineProps<{ page: Page }>()
defineEmits<{ settle: [] }>()
const id = props.page.plan.id!
const rows = computed(() => listRows(props.page.homes, props.page))
const payers = computed(() => rows.value.filter((row) => row.due > 0))
const due = computed((): number => sumOf(rows.value.map((row) => row.due)))
const money = computed(() => props.page.money)
/** A lift that has ended asks for nothing until it is settled, and what homes paid is no overpayment. */
const beside = computed((): string =>
  describeBeside(money.value.asked_fen ? money.value : { ...money.value, overpaid_fen: 0 }),
)
const lines = computed(() => {
  const { plan, money } = props.page
  const subsidy = plan.subsidy_fen ? `含补贴 ${shortYuan(plan.subsidy_fen)} 元` : '未计补贴'
  return {
    [`总价（${subsidy}）`]: plan.cost_fen,
    ...(!money.booked && !!plan.compensation_fen && { 另加补偿: plan.compensation_fen }),
    ...(!money.booked && !!plan.other_fen && { 其他资金: plan.other_fen }),
    ...(money.booked && { 已支出: money.spent_fen, 账上结余: money.held_fen }),
  }
})

/** The expenses that were booked before the works, the largest first. */
const { data: advances, failed } = useQuery(async () => {
  if (!props.page.way.paid_without_works) return []
  const query = { purpose_type: 'lift', purpose_id: id } as const
  const { items } = await want(allPages.GET('/api/v1/staff/ledger', { params: { query } }))
  return items.filter((item) => item.kind === 'expense' && !item.reversed).sort((a, b) => b.out_fen - a.out_fen)
})
</script>

<template>
  <section class="card" aria-label="资金">
    <h2>
      <LineIcon name="wallet" />资金
      <small v-if="isAboutPayments(page)"
        >{{ payers.filter((row) => row.paid_fen >= row.due).length }}/{{ payers.length }} 户交齐</small
      >
      <button v-if="page.money.booked" class="link" @click="$emit('settle')">结算</button>
    </h2>
    <template v-if="isAboutPayments(page)">
      <p class="figure">
        <BigFigure
          label="已收"
          :value="shortYuan(money.received_fen)"
          :unit="money.asked_fen ? `/${shortYuan(money.asked_fen)} 元` : '元'"
        />
      </p>
      <BarLine
        v-if="money.asked_fen"
        :whole="money.asked_fen"
        :parts="[{ value: money.asked_fen - money.open_fen }]"
        size="thick"
      />
      <p v-if="beside" class="soft">{{ beside }}</p>
    </template>
    <p v-else class="figure"><BigFigure :label="`${payers.length} 户共出`" :value="shortYuan(due)" unit="元" /></p>
    <ul class="lines">
      <li v-for="(fen, name) in lines" :key="name">
        <span class="soft">{{ name }}</span> <b>{{ shortYuan(fen!) }} 元</b>
      </li>
    </ul>
    <div v-if="page.way.paid_without_works" class="told">
      <b class="amber"><LineIcon name="triangle-alert" /> 已付款，未登记开工</b>
      <p v-if="advances?.[0]">
        {{ fullDay(advances[0].on) }}{{ advances[0].payee ? '付给' + advances[0].payee : '付出' }}
        {{ shortYuan(advances[0].out_fen) }} 元{{ advances.length > 1 ? `，另有 ${advances.length - 1} 笔` : '' }}
      </p>
      <ActionNote :refused="failed" />
    </div>
  </section>
</template>

<style scoped>
h2 > .link {
  font-size: 13px;
  font-weight: 400;
}
.card .figure {
  margin: 2px 0 6px;
}
.lines > li {
  padding-top: 5px;
}
.told {
  margin-top: 8px;
  padding: 6px 12px;
}
</style>
