<script setup lang="ts">
import { allPages, want } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { count } from '../words'

// Which estates the policy is for, and what is not known of the others.
const estates = useQuery(() => want(allPages.GET('/api/v1/staff/project-candidates')))
const mayKeep = session.member!.rights.includes('projects.keep')
const VERDICTS = { eligible: ['符合条件', 'done'], incomplete: ['还要排查', 'wait'], not_eligible: ['不符合条件', 'none'], excluded: ['不在范围', 'none'] } as const
const FEW = 2
const missingWords = (missing: { message: string }[]) => missing.slice(0, FEW).map((m) => m.message).join('；') + (missing.length > FEW ? `；等 ${missing.length} 项` : '')
</script>

<template>
  <PageHead title="哪些小区可以改造" lead="照政策的条件排查，缺什么一项一项补。"><template #crumb><RouterLink to="/projects">改造项目</RouterLink></template></PageHead>
  <section class="card">
    <LoadState :data="estates.data.value" :failed="estates.failed.value" @again="estates.refresh">
      <p v-if="!estates.data.value?.total">暂无小区。</p>
      <table v-else class="t">
        <thead><tr><th>小区</th><th class="n">建成年份</th><th class="n">房屋（户）</th><th class="n">一年投诉</th><th>条件</th><th>待补事项</th><th class="n">项目</th></tr></thead>
        <tbody>
          <tr v-for="e in estates.data.value.items" :key="e.estate_id">
            <td><RouterLink v-if="mayKeep || e.project" :to="'/estates/' + e.estate_id">{{ e.estate }}</RouterLink><template v-else>{{ e.estate }}</template></td><td class="n">{{ e.built_year }}</td><td class="n">{{ count(e.homes) }}</td><td class="n">{{ e.cases }}</td>
            <td><span class="tag" :class="VERDICTS[e.verdict][1]">{{ VERDICTS[e.verdict][0] }}</span></td><td class="soft">{{ missingWords(e.obstacles.length ? e.obstacles : e.missing) }}</td>
            <td class="n">{{ e.project }}</td>
          </tr>
        </tbody>
      </table>
    </LoadState>
  </section>
</template>
