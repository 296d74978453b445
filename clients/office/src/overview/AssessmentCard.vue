<script setup lang="ts">
import { computed } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { periods } from '../assessments/periods'
import { explainNoScore, findWeakest, hasData, listMeasured } from '../assessments/scores'
import LoadState from '../parts/LoadState.vue'

// The present quarter's assessment: who stands where, and what costs one's own
// office the most.
const props = defineProps<{ unit: string }>()
const period = periods()[0]!.code

const table = useQuery(() => want(api.GET('/api/v1/staff/assessments/{period}', { params: { path: { period } } })))
const units = computed(() => (table.data.value?.units ?? []).filter(hasData).sort((a, b) => (a.rank ?? 99) - (b.rank ?? 99)).slice(0, 4))
const own = computed(() => table.data.value?.units?.find((u) => u.unit.name?.startsWith(props.unit)))
const measured = computed(() => listMeasured(own.value))
const weakest = computed(() => findWeakest(own.value))
</script>

<template>
  <section class="card">
    <h2>本季度考核 <small>{{ table.data.value?.frozen ? '已确定' : '暂定，季度末后确定' }}</small> <RouterLink to="/assessments">{{ table.data.value?.ranks_hidden ? '查看各项指标' : '查看计分明细' }}</RouterLink></h2>
    <LoadState :data="table.data.value" :failed="table.failed.value" thing="本季度的考核" @again="table.refresh">
      <table v-if="table.data.value!.ranks_hidden" class="t tight">
        <tbody>
          <tr v-for="i in measured" :key="i.code"><td>{{ i.label }}</td><td class="n">{{ i.value?.toFixed(2) }}%</td></tr>
          <tr v-if="!measured.length"><td class="soft">{{ unit }}本季度暂无数据。</td></tr>
        </tbody>
      </table>
      <p v-else-if="!units.length" class="soft">本季度暂无数据。</p>
      <table v-else class="t tight">
        <tbody><tr v-for="u in units" :key="u.unit.code"><td>{{ u.unit.name }}</td><td class="n">{{ u.reached_percent == null ? explainNoScore(u) : `得分率 ${u.reached_percent.toFixed(2)}%` }}</td><td class="n">{{ u.rank ? `第 ${u.rank} 名` : '不排名' }}</td></tr></tbody>
      </table>
      <p v-if="weakest && !table.data.value!.ranks_hidden" class="hint">{{ unit }}失分最多：{{ weakest.label }}，得 {{ weakest.score }} / {{ weakest.weight }} 分</p>
    </LoadState>
  </section>
</template>
