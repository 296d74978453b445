<script setup lang="ts">
import { computed } from 'vue'
import { whoPledged, type Entry, type Pledge } from '../funds/purpose'
import { shortYuan } from '../funds/till'
import BarLine from '../parts/BarLine.vue'
import BigFigure from '../parts/BigFigure.vue'
import LineIcon from '../parts/LineIcon.vue'
import { useAskForm } from '../way/errand'
import { fullDay } from '../words'
import { describePaidHomes, isAboutPayments, isSettled, listRows } from './homes'
import { sumOf, type Page } from './terms'

// What a variant costs and, once homes pay, two sums that a reader can add up: what is missing, and what is left.
const props = defineProps<{ page: Page; pledges: Pledge[]; entries: Entry[] }>()
defineEmits<{ receive: [pledge: Pledge] }>()
const ask = useAskForm()
const money = computed(() => props.page.money)
const payers = computed(() => listRows(props.page).filter((row) => row.due > 0))
const showsSums = computed((): boolean => isAboutPayments(props.page) || money.value.booked)

type Line = [sign: string, name: string, fen: number]
/** Leaves out the lines between the first and the last that are 0. */
const shorten = (lines: Line[]): Line[] => lines.filter(([sign, , fen]) => fen || sign === '' || sign === '=')
const columns = computed((): Line[][] => {
  const m = money.value
  const outside = m.held_fen - (m.received_fen - m.refunded_fen - m.spent_fen)
  const open: Line[] = [
    ['', '应收', m.asked_fen],
    ['−', '已收', m.received_fen],
    ['−', '折价', m.in_kind_fen],
    ['+', '已退', m.refunded_fen],
    ['+', isSettled(props.page) ? '应退' : '多交', m.overpaid_fen],
    ['=', '还差', m.open_fen],
  ]
  const held: Line[] = [
    ['', '已收', m.received_fen],
    ['+', '补贴等', outside],
    ['−', '已退', m.refunded_fen],
    ['−', '已支出', m.spent_fen],
    ['=', '结余', m.held_fen],
  ]
  return (m.asked_fen ? [open, held] : [held]).map(shorten) // a lift that has ended asks for nothing
})

const costs = computed(() => {
  const { cost_fen: cost, compensation_fen: compensation, subsidy_fen: subsidy, other_fen: other } = props.page.plan
  return Object.entries({ 总价: cost, 另加补偿: compensation, 补贴: subsidy, 其他资金: other }).filter(([, fen]) => fen)
})

const hints = computed((): string[] => {
  const { asked_fen: asked, overpaid_fen: overpaid } = money.value
  const advanced = sumOf(props.page.agreement.homes.map((home) => home.back_fen))
  if (isSettled(props.page) || (showsSums.value && !asked)) return []
  const whole = showsSums.value ? '应收里' : '其中'
  return [
    advanced ? `${whole}有各户先垫的补贴 ${shortYuan(advanced)}，补贴到账后退回。` : '',
    overpaid ? `结余里有多交的 ${shortYuan(overpaid)}，还没退还。` : '',
  ].filter(Boolean)
})

/** What has yet to be entered; a receipt that awaits its check is entered. */
const toEnter = (pledge: Pledge): number => Math.max(pledge.to_come_fen - (pledge.arriving_fen ?? 0), 0)

/** The money of others than the homes that has yet to come. The subsidy has a line of its own. */
const awaited = computed(() =>
  props.pledges.filter((p) => toEnter(p) && !p.contributor.property_id && p.contributor.type !== 'treasury'),
)
const subsidyToCome = computed((): number => {
  const own = props.pledges.filter((pledge) => pledge.contributor.type === 'treasury')
  if (own.some((pledge) => pledge.received_fen || pledge.to_come_fen)) return sumOf(own.map(toEnter))
  return showsSums.value && props.page.plan.status === 'open' ? (props.page.plan.subsidy_fen ?? 0) : 0
})

/** The booked expenses, the largest first. */
const expenses = computed(() =>
  props.entries.filter((entry) => entry.kind === 'expense' && !entry.reversed).sort((a, b) => b.out_fen - a.out_fen),
)
</script>

<template>
  <section class="card" aria-label="资金">
    <h2>
      <LineIcon name="wallet" />资金 <small>单位：元</small>
      <span class="deeds">
        <button v-if="money.booked" class="link" @click="ask('settlement')">结算</button>
        <button class="link" @click="ask('name_account')">收款账户</button>
      </span>
    </h2>
    <template v-if="showsSums">
      <template v-if="money.asked_fen">
        <p class="figure">
          <BigFigure v-if="money.open_fen" label="还差" :value="shortYuan(money.open_fen)" />
          <BigFigure v-else label="已收齐" :value="shortYuan(money.asked_fen)" />
          {{ describePaidHomes(page) }}
        </p>
        <BarLine :whole="money.asked_fen" :parts="[{ value: money.asked_fen - money.open_fen }]" size="thick" />
      </template>
      <div class="sums">
        <div v-for="(lines, i) in columns" :key="i">
          <p
            v-for="[sign, name, fen] in lines"
            :key="name"
            :data-sign="sign"
            :class="{ amber: name === '还差' && fen }"
          >
            <span>{{ name }}</span> {{ shortYuan(fen) }}
          </p>
        </div>
      </div>
    </template>
    <template v-else>
      <p class="figure">
        <BigFigure :label="`${payers.length} 户共出`" :value="shortYuan(sumOf(payers.map((row) => row.due)))" />
      </p>
      <p v-for="[name, fen] in costs" :key="name" class="across">
        <span class="soft">{{ name }}</span> <b>{{ shortYuan(fen!) }}</b>
      </p>
    </template>
    <p v-for="words in hints" :key="words" class="hint">{{ words }}</p>
    <p v-if="subsidyToCome" class="across">
      <span>补贴 {{ shortYuan(subsidyToCome) }} 还没到账</span>
      <button class="link" @click="ask('await_subsidy')">登记补贴到账</button>
    </p>
    <p v-for="pledge in awaited" :key="pledge.id" class="across">
      <span>{{ whoPledged(pledge) }} {{ shortYuan(toEnter(pledge)) }} 还没到账</span>
      <button class="link" @click="$emit('receive', pledge)">登记到账</button>
    </p>
    <div v-if="page.way.paid_without_works" class="told">
      <b class="amber"><LineIcon name="triangle-alert" /> 已付款，未登记开工</b>
      <p v-if="expenses[0]">
        {{ fullDay(expenses[0].on) }}{{ expenses[0].payee ? '付给' + expenses[0].payee : '付出' }}
        {{ shortYuan(expenses[0].out_fen) }} 元{{ expenses.length > 1 ? `，另有 ${expenses.length - 1} 笔` : '' }}
      </p>
    </div>
  </section>
</template>

<style scoped>
.deeds {
  display: flex;
  gap: 16px;
  margin-left: auto;
  font-size: 14px;
  font-weight: 400;
}
.figure,
.across {
  display: flex;
  align-items: baseline;
  justify-content: space-between;
  gap: 12px;
  margin-top: 4px;
}
.card .figure {
  margin: 2px 0 6px;
}
.sums {
  display: flex;
  gap: 28px;
  margin: 6px 0 4px;
}
.sums > div {
  display: flex;
  flex: 1;
  flex-direction: column;
}
.sums p {
  display: flex;
  align-items: baseline;
  line-height: 24px;
}
.sums p::before {
  content: attr(data-sign);
  width: 16px;
  color: var(--ink-2);
}
.sums span {
  margin-right: auto;
  color: var(--ink-2);
  font-size: 14px;
}
.sums p:last-child {
  margin-top: auto;
  padding-top: 2px;
  border-top: 1px solid var(--ink-3);
  font-size: 17px;
  font-weight: 600;
}
.hint {
  margin-top: 0;
}
.told {
  margin-top: 8px;
  padding: 6px 12px;
}
</style>
