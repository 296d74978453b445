<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import BalanceTable from '../funds/BalanceTable.vue'
import EstateLedger from '../funds/EstateLedger.vue'
import LedgerDeeds from '../funds/LedgerDeeds.vue'
import LedgerPapers from '../funds/LedgerPapers.vue'
import { MONEY_FORMS } from '../funds/purpose'
import ResidentsMoney from '../funds/ResidentsMoney.vue'
import { shortYuan } from '../funds/till'
import BigFigure from '../parts/BigFigure.vue'
import LineIcon from '../parts/LineIcon.vue'
import MenuButton from '../parts/MenuButton.vue'
import { onAskedForm, useAskForm } from '../way/errand'
import { CODES } from '../words'
import type { Page } from './affairs'
import { chooseUnit } from './sums'

// An estate's plan of money and its ledger, which is loaded when it is unfolded. Without either, it draws nothing.
const props = defineProps<{ page: Page }>()
const { id, name } = props.page.estate
const purpose = { type: 'estate', id } as const
const ask = useAskForm()

const planned = computed(() => props.page.planned_money)
const sources = computed((): { name: string; value: number }[] =>
  (planned.value?.sources ?? []).map(({ source, amount_fen: value, from_residents: isResidents }) => ({
    name: isResidents ? `居民${source === 'cash' ? '出资' : CODES.source[source]}` : CODES.source[source]!,
    value,
  })),
)
const sums = computed(() => chooseUnit([planned.value?.total_fen ?? 0, ...sources.value.map(({ value }) => value)]))
const ledger = computed(() => props.page.money.find(({ type }) => type === 'estate'))
const running = computed(() => props.page.collections.filter(({ status }) => status === 'open'))
const counts = computed(() => props.page.ledger_counts)
const hasMoney = computed((): boolean => !!(props.page.collected || ledger.value || counts.value.offering_homes))
const waiting = computed((): string[] => {
  const { waiting_vouchers: vouchers, waiting_offers: offers, waiting_accounts: accounts } = counts.value
  return [
    vouchers ? `${vouchers} 笔凭证待复核` : '',
    accounts ? '收款账户待复核' : '',
    offers ? `${offers} 条出资出力待确认` : '',
    counts.value.draft_collections ? '筹资草稿未发布' : '',
  ].filter(Boolean)
})

const view = ref<'entries' | 'balances'>()
const card = ref<HTMLElement>()
const scrollToCard = () => card.value?.scrollIntoView({ block: 'nearest' })
onAskedForm(['entries', 'balances'], (code) => {
  view.value = code as typeof view.value
  card.value?.scrollIntoView({ block: 'start' })
})

// The ledger opens these forms itself, and takes their names out of the address.
const LEDGER_FORMS = [...MONEY_FORMS, 'new_collection', 'name_account', 'check_account']
const route = useRoute()
watch(
  () => route.query.do,
  (code) => LEDGER_FORMS.includes(String(code)) && (view.value = 'entries'),
  { immediate: true },
)
</script>

<template>
  <section
    v-if="planned || hasMoney || counts.pledges || waiting.length || view"
    ref="card"
    class="card estate-money"
    :class="{ unfolded: view }"
    aria-label="资金"
  >
    <header>
      <h2>
        <LineIcon name="wallet" />资金
        <small v-if="page.collected && ledger">账上结余 {{ shortYuan(ledger.balance_fen) }} 元</small>
      </h2>
      <RouterLink v-if="running.length === 1" :to="'/funds/collections/' + running[0]!.id">登记交款</RouterLink>
      <MenuButton words="登记收支">
        <button @click="ask('new_pledge')">登记认缴</button>
        <button @click="ask('entries')">登记到账或退还</button>
        <button @click="ask('record_expenses')">登记支出</button>
        <RouterLink class="button" :to="{ query: { do: 'new_collection' } }" replace>发起筹资</RouterLink>
      </MenuButton>
      <button class="link" :aria-expanded="!!view" @click="view = view ? undefined : 'entries'">
        {{ view ? '收起' : '看收支' }}
      </button>
      <MenuButton words="更多">
        <button @click="ask('name_account')">收款账户</button>
        <LedgerDeeds :purpose="purpose" :name="name + '改造'" :audience="purpose" />
        <LedgerPapers :purpose="purpose" :name="name + '改造'" :has-pledges="hasMoney || !!counts.pledges" />
      </MenuButton>
    </header>
    <div class="halves">
      <div v-if="planned" class="planned">
        <BigFigure
          v-if="planned.total_fen"
          :label="planned.of_scheme ? '方案计划投资' : '计划投资'"
          :value="sums.format(planned.total_fen)"
          :unit="sums.unit"
        />
        <span v-else class="soft">计划投资未填写</span>
        <p v-for="source in sources" :key="source.name">
          {{ source.name }} <b>{{ sums.format(source.value) }} {{ sums.unit }}</b>
        </p>
        <small v-if="planned.per_home_words" class="soft">居民{{ planned.per_home_words }}</small>
        <small v-if="planned.note" class="soft">{{ planned.note }}</small>
      </div>
      <ResidentsMoney v-if="hasMoney" :page="page" />
      <p v-else-if="counts.pledges" class="soft">{{ counts.pledges }} 笔认缴，尚未到账。</p>
    </div>
    <BalanceTable v-if="view === 'balances'" :purpose="purpose" @vue:mounted="scrollToCard" />
    <EstateLedger v-else-if="view" :id="id" @loaded="scrollToCard" />
    <p v-else-if="waiting.length">
      <button class="link amber" @click="view = 'entries'">
        {{ waiting.join('，') }}<LineIcon name="chevron-right" />
      </button>
    </p>
  </section>
</template>

<style scoped>
.estate-money {
  overflow: visible;
}
/* The tables need a whole row of the page. */
.unfolded {
  flex-basis: 100% !important;
}
header,
.halves {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 16px;
}
header {
  align-items: baseline;
}
.card > header > h2 + * {
  margin-top: 0;
}
header > h2 {
  margin-right: auto;
}
header > :deep(.menu-button > button) {
  gap: 2px;
  padding: 0;
  border: 0;
  color: var(--brand);
}
.halves {
  max-width: 760px;
  margin: 4px 0;
}
.halves > * {
  flex: 1 1 260px;
  min-width: 0;
}
.halves > .planned {
  flex: 0 1 auto;
  display: grid;
  align-content: start;
  min-width: 230px;
  max-width: 300px;
}
.planned:not(:last-child) {
  padding-right: 20px;
  border-right: 1px solid var(--line);
}
.planned > p {
  display: flex;
  justify-content: space-between;
  gap: 12px;
}
.amber {
  color: var(--wait);
  white-space: normal;
}
.estate-money > :deep(.card) {
  margin-top: 12px;
  box-shadow: none;
}
</style>
