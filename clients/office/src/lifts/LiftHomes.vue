<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import FileLinks from '../parts/FileLinks.vue'
import { CODES, fullDay, yuan } from '../words'
import { describeWorks } from './publicity'
import { scanPaths, type HomeState, type Scans, type Signature } from './signatures'
import type { Plan } from './terms'

// Where each home stands on one variant.
const props = defineProps<{ id: string; plan: Plan; state: Schema['LiftStateBody']; scans: Scans }>()
defineEmits<{ sign: [] }>()
const isOpen = computed(() => props.plan.status === 'open')
const hasFailed = computed(() => props.state.verdict === 'not_passed' || !!CODES.decision_ended[props.state.verdict])

function standing(home: HomeState, kind: Signature['kind']) {
  if (home.paper?.kind === kind) return '待复核'
  const signature = home[kind]
  if (signature?.accept) return fullDay(signature.signed_on) + (signature.outside ? '已签纸质协议' : '已签')
  const refusal = kind === 'consent' ? signature : home.refused && (signature ?? home.lapsed)
  if (refusal) return fullDay(refusal.signed_on) + '表示不签'
  if (kind === 'consent') return home.occupied ? '未签' : ''
  if (!home.joins) return '不参加'
  if (home.lapsed?.accept) return fullDay(home.lapsed.signed_on) + '所签已失效'
  return home.share_fen ? '未签' : '不出资'
}
const amount = (fen: number) => (fen ? yuan(fen) : '')
</script>

<template>
  <section class="card">
    <h2>各户签署情况</h2>
    <p class="soft">{{ [`${plan.title}，第 ${plan.version} 版`, ...describeWorks(plan)].join('；') }}</p>
    <p v-for="(clause, i) in plan.clauses" :key="i">补充条款 {{ i + 1 }}：{{ clause }}</p>
    <table class="t tight">
      <thead>
        <tr>
          <th>房屋</th>
          <th>费用分摊协议</th>
          <th>占用专有部分同意书</th>
          <th class="n">出资（元）</th>
          <th class="n">年运行费（元）</th>
          <th class="n">获得补偿（元）</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="home in state.homes" :key="home.property_id">
          <td>
            <RouterLink :to="'/homes/' + home.property_id">{{ home.label }}</RouterLink>
          </td>
          <td v-for="kind in ['agreement', 'consent'] as const" :key="kind">
            {{ standing(home, kind) }}
            <FileLinks
              :paths="scanPaths(id, scans, home[kind] ?? (kind === 'agreement' ? home.lapsed : undefined))"
              words="扫描件"
            />
          </td>
          <td class="n">{{ amount(home.share_fen) }}</td>
          <td class="n">{{ amount(home.yearly_fen) }}</td>
          <td class="n">{{ amount(home.compensation_fen) }}</td>
        </tr>
      </tbody>
    </table>
    <p v-if="isOpen && !state.other_in_force && !hasFailed && !state.suspended" class="ends">
      <button @click="$emit('sign')">登记签字</button>
    </p>
  </section>
</template>
