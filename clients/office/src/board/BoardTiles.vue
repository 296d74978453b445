<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { Schema } from '../api/client'
import { describeBeside } from '../funds/takings'
import BigFigure from '../parts/BigFigure.vue'
import LineIcon from '../parts/LineIcon.vue'
import { CODES } from '../words'
import { shortYuan } from './board'

// The figures of the estates that the filters select. Each count of consent is a filter too.
const props = defineProps<{ summary: Schema['StaffBoardSummary']; groups: Record<string, number> }>()
const route = useRoute()
const router = useRouter()

const RARE_GROUPS = ['unrecorded', 'stopped']
const offered = computed((): string[] =>
  Object.keys(CODES.consent_group).filter(
    (group) => !RARE_GROUPS.includes(group) || props.groups[group] || group === route.query.consent,
  ),
)

function toggleConsent(group: string): void {
  const { area, zone, stage, consent } = route.query
  void router.replace({ query: { area, zone, stage, consent: consent === group ? undefined : group } })
}

const sums = computed(() => [
  { name: '小区改造', note: '', money: props.summary.money },
  { name: '加装电梯', note: props.summary.lifts ? `${props.summary.lifts} 部` : '', money: props.summary.lift_money },
])

const causes = computed((): string[] => {
  const s = props.summary
  const counts = {
    有险情: s.in_danger,
    参与不足: s.at_risk,
    投诉超期: s.late_cases,
    交款过期: s.late_payments,
    办理超期: s.late_work,
    未通过: s.refused,
    结论存疑: s.doubted,
  }
  return Object.entries(counts).flatMap(([cause, n]) => (n ? [`${n} 个${cause}`] : []))
})
</script>

<template>
  <div class="summary" role="group" aria-label="概况">
    <section class="card consents">
      <h2><LineIcon name="vote" />居民同意</h2>
      <div role="group" aria-label="按居民同意筛选">
        <button
          v-for="group in offered"
          :key="group"
          :class="{ rare: RARE_GROUPS.includes(group) }"
          :aria-pressed="route.query.consent === group"
          @click="toggleConsent(group)"
        >
          <BigFigure :value="groups[group] ?? 0" unit="个" /> <small>{{ CODES.consent_group[group] }}</small>
        </button>
      </div>
    </section>
    <section class="card sums" aria-label="居民出资">
      <h2>
        <LineIcon name="wallet" /><span>居民出资<small>（元）</small></span>
      </h2>
      <small>应收</small> <small>已收</small> <small title="按户相加，一户多交不抵别户">各户还差</small>
      <template v-for="{ name, note, money } in sums" :key="name">
        <span class="name"
          >{{ name }} <small>{{ note }}</small></span
        >
        <template v-if="money">
          <b>{{ shortYuan(money.asked_fen) }}</b>
          <b>{{ shortYuan(money.received_fen) }}</b>
          <b :class="{ amber: money.open_fen }">{{ shortYuan(money.open_fen) }}</b>
          <small v-if="describeBeside(money)" class="beside">{{ describeBeside(money) }}</small>
        </template>
        <template v-else><small v-for="column in 3" :key="column">—</small></template>
      </template>
    </section>
    <section class="card attention desk-only" :class="{ alarm: summary.attention }">
      <h2><LineIcon name="triangle-alert" />需要关注</h2>
      <p>
        <BigFigure :value="summary.attention" unit="个小区" />
        <small>
          <span v-for="(cause, i) in causes" :key="cause">{{ cause }}{{ i < causes.length - 1 ? '，' : '' }}</span>
        </small>
      </p>
    </section>
  </div>
</template>

<style scoped>
.summary {
  display: flex;
  flex-wrap: wrap;
  gap: 14px;
  margin-bottom: 14px;
}
.summary > .card {
  min-width: 0;
  margin: 0;
  padding: 13px 18px 8px;
}
.summary h2 {
  flex-wrap: nowrap;
  font-size: 15px;
  white-space: nowrap;
}
small {
  color: var(--ink-2);
  font-size: 13px;
}
.consents {
  flex: 1 1 360px;
}
.consents > div {
  display: grid;
  grid-template-columns: repeat(5, 1fr);
  margin: 6px -8px 0;
}
.consents button {
  padding: 4px 0 4px 8px;
  border: 0;
  background: none;
  text-align: left;
  white-space: nowrap;
}
.consents button:hover,
.consents [aria-pressed='true'] {
  background: var(--brand-soft);
}
.consents small,
.attention small {
  display: block;
}
.consents .rare {
  grid-column: span 2;
}
.rare small,
.consents .rare :deep(b) {
  display: inline;
  font-size: 13px;
}
.summary > .sums {
  display: grid;
  flex: 2 1 520px;
  grid-template-columns: repeat(4, auto);
  align-content: start;
  align-items: baseline;
  gap: 8px 12px;
  text-align: right;
  white-space: nowrap;
}
.sums > h2,
.sums > .name {
  text-align: left;
}
.summary > .sums > small {
  margin: 0;
}
.summary > .sums > .beside {
  grid-column: 1 / -1;
  margin-top: -8px;
  white-space: normal;
}
.sums b {
  font-size: 20px;
  font-weight: 700;
}
.attention {
  flex: 1 1 190px;
}
.attention small span {
  display: inline-block;
}
.summary > .alarm {
  border-color: #eec5bc;
  background: var(--seal-soft);
}
.alarm small,
.alarm :deep(b),
.summary .alarm h2 > .icon {
  color: var(--seal);
}
@media screen and (max-width: 600px) {
  .summary > .card {
    padding: 12px;
  }
  .summary > .sums {
    grid-template-columns: repeat(3, 1fr);
    gap: 0 6px;
  }
  .sums > h2,
  .sums > .name {
    grid-column: 1 / -1;
  }
  .summary > .sums > .beside {
    margin-top: 0;
  }
  .sums b {
    font-size: 14px;
  }
  .consents :deep(b) {
    font-size: 20px;
  }
}
</style>
