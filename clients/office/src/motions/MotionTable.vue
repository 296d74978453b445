<script setup lang="ts">
import type { Schema } from '../api/client'
import { area, CODES, count, daysLeft, fullDay } from '../words'
import { rateWords } from './ratios'

// Votes with their turnout and outcome.
type Motion = Schema['StaffMotionBody']
defineProps<{ motions: Motion[] }>()

function whenWords(m: Motion): string {
  if (m.hold) return '暂缓出结果，待街道处理'
  if (m.status === 'scheduled') return fullDay(m.opens_at) + '开始'
  if (m.status === 'open') return `${fullDay(m.closes_at)}截止，还有 ${daysLeft(m.closes_at)} 天`
  if (m.status === 'counting') return '计票中，办完才能出结果'
  return m.sealed_at ? fullDay(m.sealed_at) + '出结果' : ''
}

function outcomeWords({ tally, caveat, status }: Motion): string {
  if (!tally || status === 'scheduled') return ''
  if (tally.outcome) return (caveat ? '原为' : '') + CODES.outcome[tally.outcome]
  const { heads, area_m2 } = tally.missing_for_quorum
  if (heads) return `参与还差 ${count(heads)} 户`
  return area_m2 ? `参与还差 ${area(area_m2)} ㎡` : '参与已达到要求'
}

function agreementWords({ tally, method }: Motion): string {
  if (!tally?.agree || !tally.participating.heads) return ''
  if (method === 'assembly') return `各议题至少 ${count(tally.agree.heads)} 户同意`
  const words = method === 'yes_no' ? '同意' : '作出选择'
  return `${words} ${rateWords(tally.agree_rate?.heads_bp)}`
}

const linkOf = (m: Motion) => (m.status === 'draft' ? `/motions/${m.id}/draft` : `/motions/${m.id}`)
const lookOf = (m: Motion) => (m.caveat || m.status === 'counting' ? 'wait' : m.status === 'open' ? 'done' : 'none')
</script>

<template>
  <table class="t tight cards">
    <thead>
      <tr>
        <th>标题和范围</th>
        <th>状态</th>
        <th class="n">参与 / 名册</th>
        <th>结果</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="m in motions" :key="m.id">
        <td>
          <RouterLink class="card-link" :to="linkOf(m)">{{ m.title }}</RouterLink>
          <small>{{ m.scope.label + (m.motions?.length ? ` · ${m.motions.length} 项议题` : '') }}</small>
        </td>
        <td class="when">
          <span class="tag" :class="lookOf(m)">
            {{ m.caveat ? CODES.caveat[m.caveat] : CODES.motion_status[m.status] }}
          </span>
          <small>{{ whenWords(m) }}</small>
        </td>
        <td v-if="m.roll && m.tally && m.status !== 'scheduled'" class="n">
          <span class="phone-only">参与</span>
          {{ count(m.tally.participating.heads) }} / {{ count(m.roll.heads) }} 户 ·
          <b>{{ rateWords(m.tally.rate.heads_bp) }}</b>
          <small v-if="m.kind !== 'willingness'">
            {{ area(m.tally.participating.area_m2) }} / {{ area(m.roll.area_m2) }} ㎡ ·
            {{ rateWords(m.tally.rate.area_bp) }}
          </small>
        </td>
        <td v-else class="n">
          {{ m.roll ? `名册 ${count(m.roll.heads)} 户` : '' }}
        </td>
        <td class="outcome">
          <span :class="{ decided: m.tally?.outcome && !m.caveat }">{{ outcomeWords(m) }}</span>
          <small>{{ agreementWords(m) }}</small>
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
a {
  text-decoration: underline;
}
small {
  display: block;
  color: var(--ink-2);
}
.outcome {
  white-space: nowrap;
}
.decided {
  font-weight: 700;
}
@media screen and (max-width: 600px) {
  a {
    color: var(--ink);
    font-size: 16px;
    font-weight: 600;
    text-decoration: none;
  }
  .when small:not(:empty),
  .outcome small:not(:empty) {
    display: inline;
    margin-left: 8px;
  }
}
</style>
