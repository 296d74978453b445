<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { session } from '../api/session'
import BarLine from '../parts/BarLine.vue'
import { count } from '../words'

const props = defineProps<{ cases: Schema['StaffCasesBody'][] }>()
const sorted = computed(() => props.cases.filter((d) => d.department).sort((a, b) => b.received - a.received))
const most = computed(() => sorted.value[0]?.received ?? 1)
const seesCases = ['street', 'community'].includes(session.member?.role ?? '')
</script>

<template>
  <section class="card">
    <h2>部门办理投诉 <small>累计，超期含逾期答复的</small> <RouterLink v-if="seesCases" to="/complaints?list=overdue">查看超期件</RouterLink></h2>
    <p v-if="!cases.length" class="soft">暂无投诉。</p>
    <table v-else class="t tight">
      <thead><tr><th>部门</th><td /><th class="n">收到</th><th class="n">按期</th><th class="n">超期</th></tr></thead>
      <tbody>
        <tr v-for="d in sorted" :key="d.department">
          <td>{{ d.label }}</td><td class="gb"><BarLine :whole="most" :parts="[{ value: d.late, look: 'bad' }, { value: d.received - d.late, look: 'grey' }]" /></td>
          <td class="n">{{ count(d.received) }}</td><td class="n">{{ count(d.in_time) }}</td><td class="n" :class="{ late: d.late }">{{ count(d.late) }}</td>
        </tr>
      </tbody>
    </table>
  </section>
</template>
