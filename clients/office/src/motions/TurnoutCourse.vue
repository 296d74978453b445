<script setup lang="ts">
import { computed, ref, watchPostEffect } from 'vue'
import type { Schema } from '../api/client'
import { area, count, dateOf, fullDay } from '../words'
import { drawCourse } from './chart'
import { rateWords, ratioWords } from './ratios'
import type { Count, Tally } from './tally'

// A vote's cumulative turnout by day, against its quorum.
const props = defineProps<{ turnout: Schema['StaffMotionTurnoutBody']; tally: Tally; closesAt: string }>()
const DAY = 86_400_000 // milliseconds
const chart = ref<HTMLElement>()
const quorum = computed(() => props.turnout.quorum)

const meetsQuorum = (part: Count): boolean => part.heads >= quorum.value.heads && part.area_m2 >= quorum.value.area_m2
const verdict = computed(() => {
  const reached = props.turnout.days.find((d) => meetsQuorum(d.participating))
  return reached ? fullDay(reached.day) + '达到' : '未达到'
})

/** The days so far and, while the vote is open, those that are left. */
function listDays(): string[] {
  const days = props.turnout.days.map((d) => d.day)
  while (props.tally.status === 'open' && days.at(-1)! < dateOf(props.closesAt)) {
    days.push(dateOf(new Date(Date.parse(days.at(-1)!) + DAY)))
  }
  return days.map((date) => fullDay(date).replace(/^\d+年/, ''))
}

watchPostEffect((onCleanup) => {
  if (!chart.value) return
  const { roll, rule } = props.tally
  const percentsOf = (measure: keyof Count): number[] =>
    props.turnout.days.map((d) => (100 * d.participating[measure]) / roll[measure])
  const remove = drawCourse(chart.value, {
    days: listDays(),
    heads: percentsOf('heads'),
    area: quorum.value.area_m2 ? percentsOf('area_m2') : [],
    quorum: (100 * rule.quorum[0]!) / rule.quorum[1]!,
  })
  onCleanup(remove)
})
</script>

<template>
  <section class="card">
    <h2>
      每日累计参与
      <small
        >须 {{ count(quorum.heads) }} 户{{ quorum.area_m2 ? `、${area(quorum.area_m2)} ㎡` : '' }}，{{ verdict }}</small
      >
    </h2>
    <div ref="chart" class="chart" role="img" aria-label="每日累计参与的折线图，数字见下表" />
    <p class="key">
      <span><i />人数</span>
      <span v-if="quorum.area_m2"><i class="half" />面积</span>
      <span>虚线：{{ ratioWords(tally.rule.quorum) }}</span>
    </p>
    <details class="hint">
      <summary>查看每天的数字</summary>
      <table class="t tight" aria-label="每日累计参与">
        <thead>
          <tr>
            <th>日期</th>
            <th class="n">累计（户）</th>
            <th class="n">人数</th>
            <th v-if="quorum.area_m2" class="n">面积</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="{ day, participating, rate } in turnout.days" :key="day">
            <td>{{ fullDay(day) }}</td>
            <td class="n">{{ count(participating.heads) }}</td>
            <td class="n">{{ rateWords(rate.heads_bp) }}</td>
            <td v-if="quorum.area_m2" class="n">{{ rateWords(rate.area_bp) }}</td>
          </tr>
        </tbody>
      </table>
      <p>每户计在首次投票那天，纸质的计在录入那天。撤回的、无效的和待核对的不计。</p>
    </details>
  </section>
</template>

<style scoped>
.chart {
  height: 160px;
  overflow: hidden;
}
summary {
  color: var(--brand);
  cursor: pointer;
}
</style>
