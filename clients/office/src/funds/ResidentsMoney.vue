<script setup lang="ts">
import { computed } from 'vue'
import BigFigure from '../parts/BigFigure.vue'
import type { Page } from '../registry/affairs'
import { count, fullDay } from '../words'
import { describeBeside, describeReceived } from './takings'
import { shortYuan } from './till'

// What an estate's collections ask for and have received; without any, what its ledger holds.
const { page } = defineProps<{ page: Page }>()
const running = computed(() => page.collections.filter(({ status }) => status === 'open'))
const ledger = computed(() => page.money.find(({ type }) => type === 'estate'))

const figures = computed((): Record<string, number> => {
  const { collected } = page
  if (collected) return { 应收: collected.asked_fen, 已收: collected.received_fen, 还差: collected.open_fen }
  if (!ledger.value) return {}
  const { received_fen: received, refunded_fen: refunded, spent_fen: spent, balance_fen: balance } = ledger.value
  return { 到账: received, ...(refunded ? { 已退: refunded } : {}), 支出: spent, 结余: balance }
})

const gifts = computed((): string => {
  const homes = page.ledger_counts.offering_homes
  const paid =
    page.gifts_fen && describeReceived({ received_fen: page.gifts_fen, refunded_fen: page.gifts_refunded_fen })
  const words = [homes ? `${homes} 户自愿出资出力` : '居民自愿出资', paid, page.collected && '不计入筹资']
  return homes || paid ? words.filter(Boolean).join('，') : ''
})
</script>

<template>
  <div>
    <p v-for="c in running" :key="c.id">
      <RouterLink :to="'/funds/collections/' + c.id"
        ><b>{{ c.title }}</b></RouterLink
      >
      <small>
        {{ count(c.homes_paid) }}/{{ count(c.homes_asked) }} 户交齐 ·
        <span v-if="c.paused || c.overdue" class="late">{{ c.paused ? '已暂停催缴' : '已过期限' }}</span>
        <template v-else>{{ fullDay(c.due_on) }}前交</template>
      </small>
    </p>
    <p v-if="page.collected && page.collections.length > Math.min(running.length, 1)"><b>居民出资合计</b></p>
    <div class="figures">
      <p v-for="(fen, name) in figures" :key="name" :class="{ open: name === '还差' && fen }">
        <small>{{ name }}</small> <BigFigure :value="shortYuan(fen)" unit="元" size="small" />
      </p>
    </div>
    <small>{{ [describeBeside(page.collected ?? {}), gifts].filter(Boolean).join('；') }}</small>
  </div>
</template>

<style scoped>
small {
  color: var(--ink-2);
  font-size: 13px;
}
a {
  margin-right: 8px;
}
.figures {
  display: flex;
  flex-wrap: wrap;
  gap: 0 12px;
}
.figures > p {
  display: grid;
  flex: 1;
  margin: 2px 0;
}
.open :deep(b) {
  color: var(--wait);
}
</style>
