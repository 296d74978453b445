<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import BarLine from '../parts/BarLine.vue'
import { area, count, day } from '../words'

// Running votes, the one nearest to its quorum first.
const props = defineProps<{ motions: Schema['StaffFunnelBody'][] }>()
const MOST = 9
const running = computed(() => props.motions.filter((m) => m.status === 'open').sort((a, b) => a.missing_for_quorum.heads - b.missing_for_quorum.heads))

/** Where the quorum lies, in per cent. A willingness vote has its own, which is drawn while it is missed. */
function lineOf(m: Schema['StaffFunnelBody']): number | undefined {
  if (m.kind !== 'willingness') return 66.67
  const missing = m.missing_for_quorum.heads
  return missing ? (100 * (m.participating.heads + missing)) / m.roll.heads : undefined
}

function missingWords(m: Schema['StaffFunnelBody']): string {
  const missing = m.missing_for_quorum
  if (missing.heads) return `还差 ${count(missing.heads)} 户`
  return missing.area_m2 ? `还差 ${area(missing.area_m2)} ㎡` : '已达到'
}
</script>

<template>
  <section class="card">
    <h2>距法定参与比例的差额 <small>业主表决须三分之二参与，意愿征询按各自的比例</small></h2>
    <p v-if="!running.length" class="soft">现在没有正在投票的表决。</p>
    <table v-else class="t tight">
      <tbody>
        <tr v-for="(m, i) in running.slice(0, MOST)" :key="m.motion_id">
          <td><RouterLink :to="'/motions/' + m.motion_id">{{ m.scope }}</RouterLink></td>
          <td class="gb"><BarLine :whole="m.roll.heads" :parts="[{ value: m.participating.heads }]" :line="lineOf(m)" :line-words="i === 0 && m.kind !== 'willingness' ? '三分之二' : undefined" /></td>
          <td>{{ missingWords(m) }}，{{ m.status === 'counting' ? '已' : day(m.closes_at) }}截止</td>
        </tr>
      </tbody>
    </table>
    <p v-if="running.length > MOST" class="hint"><RouterLink to="/motions?status=open">全部 {{ running.length }} 项</RouterLink></p>
    <p class="hint"><RouterLink to="/estates">查看各小区的同意情况和进度</RouterLink></p>
  </section>
</template>

<style scoped>
.t { margin-top: 22px; }
</style>
