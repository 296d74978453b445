<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schema } from '../api/client'
import { describeReceived } from '../funds/takings'
import BarLine from '../parts/BarLine.vue'
import { CODES, yuan } from '../words'
import { lacksProgress } from './finished'
import ReportHistory from './ReportHistory.vue'
import ZonePayment from './ZonePayment.vue'

// How far works and payments have come, and whose money it is.
const props = defineProps<{ project: Schema['StaffProjectBody'] }>()
defineEmits<{ changed: [] }>()
const showsHistory = ref(false)
const money = computed(() => props.project.money_groups.filter((g) => g.planned_fen || g.received_fen || g.in_kind_fen))
</script>

<template>
  <section class="card">
    <h2>进度</h2>
    <table class="t tight">
      <tbody>
        <tr v-for="[words, value] in [['工程', project.works_done_bp], ['付款', project.paid_bp]] as const" :key="words">
          <td>{{ words }}</td><td class="gb"><BarLine :whole="10000" :parts="[{ value }]" /></td><td class="n">{{ (words === '付款' ? !project.paid_given : lacksProgress(project)) ? '未填' : value / 100 + '%' }}</td>
        </tr>
      </tbody>
    </table>
    <p class="ends"><button @click="showsHistory = true">进度记录</button><slot /></p>
    <ReportHistory v-if="showsHistory" :id="project.id" :may-correct="!!project.allowed?.includes('report')" @changed="$emit('changed')" @close="showsHistory = false" />
  </section>
  <section v-if="project.zone" class="card" aria-label="片区">
    <h2>{{ project.zone }} <small>{{ project.zone_projects }} 个小区</small></h2>
    <template v-if="project.zone_budget?.total_fen">
      <p>共用总投资 {{ yuan(project.zone_budget.total_fen) }} 元，没有分到各小区。</p>
      <p v-for="(fen, source) in project.zone_budget.money_fen" :key="source" class="soft">{{ CODES.invested_source[source] }} {{ yuan(fen) }} 元</p>
      <ZonePayment v-if="project.zone_payment" :project="project" :payment="project.zone_payment" @changed="$emit('changed')" />
    </template>
    <p v-else class="soft">没有共用的总投资。</p>
  </section>
  <section v-if="project.total_fen || money.length" class="card">
    <h2>资金 <small>{{ project.total_fen ? `${yuan(project.total_fen)} 元` : '总投资未填' }}</small></h2>
    <table class="t tight">
      <thead><tr><th>来源</th><th class="n">计划（元）</th><th class="n">到位（元）</th></tr></thead>
      <tbody><tr v-for="g in money" :key="g.group"><td>{{ g.name }}</td><td class="n">{{ g.planned_fen ? yuan(g.planned_fen) : '未填' }}</td><td class="n">{{ g.booked ? yuan(g.received_fen - g.refunded_fen) : '未填' }}<div v-if="g.refunded_fen || g.in_kind_fen" class="soft">{{ describeReceived(g) }}</div></td></tr></tbody>
    </table>
  </section>
</template>

<style scoped>
.card { margin: 0 !important; }
</style>
