<script setup lang="ts">
import { computed } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { day, yuan } from '../words'

const mayEditPresets = session.member!.rights.includes('lifts.presets')
const plans = useQuery(() => want(api.GET('/api/v1/staff/lift-plans', { params: { query: { page_size: 200 } } })))
const campaigns = useQuery(() => want(api.GET('/api/v1/staff/lift-campaigns', { params: { query: { page_size: 200 } } })))
const asking = computed(() => campaigns.data.value?.items.filter((c) => !c.plans) ?? [])
const units = computed(() => {
  const byUnit = new Map<string, { unit: string; plans: number; cost: number }>()
  for (const p of plans.data.value?.items ?? []) {
    if (p.status === 'open') byUnit.set(p.unit_id, { unit: p.unit, plans: (byUnit.get(p.unit_id)?.plans ?? 0) + 1, cost: p.cost_fen })
  }
  return [...byUnit]
})
</script>

<template>
  <PageHead title="加装电梯"><RouterLink v-if="mayEditPresets" class="button" to="/lifts/presets">常用系数表</RouterLink><RouterLink class="button go" to="/lifts/new">新建方案</RouterLink></PageHead>
  <section v-if="asking.length" class="card">
    <h2>业主自己提出来的 <small>待编制方案</small></h2>
    <ul class="queue">
      <li v-for="c in asking" :key="c.id"><span><RouterLink :to="'/lifts/' + c.unit_id">{{ c.unit }}</RouterLink>　<span class="soft">{{ day(c.started_at) }}发起，{{ c.homes }} 户里 {{ c.want }} 户愿意</span></span><RouterLink :to="'/lifts/new?unit=' + c.unit_id">编制方案</RouterLink></li>
    </ul>
  </section>
  <section class="card">
    <LoadState :data="plans.data.value" :failed="plans.failed.value" @again="plans.refresh">
      <div v-if="!units.length" class="empty"><p>暂无加装电梯的单元。导入名册以后，点“新建方案”为一个单元测算各户出资。</p></div>
      <table v-else class="t">
        <thead><tr><th>单元</th><th class="n">方案</th><th class="n">总价（元）</th></tr></thead>
        <tbody><tr v-for="[id, u] in units" :key="id"><td><RouterLink :to="'/lifts/' + id">{{ u.unit }}</RouterLink></td><td class="n">{{ u.plans }} 个</td><td class="n">{{ yuan(u.cost) }}</td></tr></tbody>
      </table>
    </LoadState>
  </section>
</template>
