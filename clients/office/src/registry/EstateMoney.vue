<script setup lang="ts">
import { computed } from 'vue'
import { describeBeside } from '../funds/takings'
import BarLine, { type Look } from '../parts/BarLine.vue'
import BigFigure from '../parts/BigFigure.vue'
import LineIcon from '../parts/LineIcon.vue'
import { CODES, yuan } from '../words'
import { describeLedger, type Page } from './affairs'
import { chooseUnit } from './sums'

// What the published schemes plan, what the residents have paid, and what is booked. Without any, it draws nothing.
const props = defineProps<{ page: Page }>()
const LOOKS: Look[] = ['full', 'half', 'dark', 'third', 'grey']

const planned = computed(() => props.page.planned_money)
const sources = computed((): { name: string; value: number; look: Look }[] =>
  (planned.value?.sources ?? []).map(({ source, amount_fen: value, from_residents: isResidents }, i) => ({
    name: isResidents ? `居民${source === 'cash' ? '出资' : CODES.source[source]}` : CODES.source[source]!,
    value,
    look: isResidents ? 'wait' : LOOKS[i % LOOKS.length]!,
  })),
)
const sums = computed(() => chooseUnit([planned.value?.total_fen ?? 0, ...sources.value.map(({ value }) => value)]))
const ledger = computed(() => props.page.money.find(({ type }) => type === 'estate'))
const scheme = computed(() => props.page.schemes.find((s) => s.scope_type === 'estate' && s.published_at))
</script>

<template>
  <section v-if="planned || page.collected || ledger" class="card" aria-label="资金">
    <h2>
      <LineIcon name="wallet" />资金
      <RouterLink v-if="scheme && !page.collected && !ledger" :to="'/schemes/' + scheme.id">看方案</RouterLink>
      <RouterLink v-else :to="'/funds/estate/' + page.estate.id">看账目</RouterLink>
    </h2>
    <template v-if="planned">
      <p class="headline"><BigFigure label="计划投资" :value="sums.format(planned.total_fen)" :unit="sums.unit" /></p>
      <BarLine :whole="planned.total_fen" :parts="sources" />
    </template>
    <ul class="lines">
      <li v-for="{ name, value, look } in sources" :key="name">
        <span class="key source"><i :class="look" />{{ name }}</span>
        <b>{{ sums.format(value) }} {{ sums.unit }}</b>
      </li>
      <li v-if="planned?.per_home_words" class="average">
        <small>居民{{ planned.per_home_words }}</small>
      </li>
      <li v-if="page.collected">
        <span>
          筹资已收
          <small>{{ yuan(page.collected.received_fen) }} / {{ yuan(page.collected.asked_fen) }} 元</small>
        </span>
        <BigFigure :value="page.collected.paid_bp / 100 + '%'" size="small" />
      </li>
      <li v-if="page.collected && describeBeside(page.collected)">
        <small>{{ describeBeside(page.collected) }}</small>
      </li>
      <li v-if="page.gifts_fen">
        <span>
          居民自愿出资
          <small v-if="page.gifts_refunded_fen">已退 {{ yuan(page.gifts_refunded_fen) }} 元</small>
        </span>
        <b>{{ yuan(page.gifts_fen) }} 元</b>
      </li>
      <li v-if="ledger">
        <small>各方共{{ describeLedger(ledger) }}</small>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.source {
  align-items: center;
  gap: 0;
  color: inherit;
  font-size: inherit;
}
.lines > .average {
  padding: 0 0 0 17px;
}
</style>
