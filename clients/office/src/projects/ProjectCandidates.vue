<script setup lang="ts">
import { ref } from 'vue'
import { allPages, want } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { count } from '../words'
import ProjectOpening from './ProjectOpening.vue'

// Which estates the policy is for, and what is not known of the others.
const estates = useQuery(() => want(allPages.GET('/api/v1/staff/project-candidates')))
const mayKeep = session.member!.rights.includes('projects.keep')
const VERDICTS = { eligible: ['符合条件', 'done'], incomplete: ['还要排查', 'wait'], not_eligible: ['不符合条件', 'none'], excluded: ['不在范围', 'none'] } as const
const FEW = 2
const missingWords = (missing: { message: string }[]) => missing.slice(0, FEW).map((m) => m.message).join('；') + (missing.length > FEW ? `；等 ${missing.length} 项` : '')
const opening = ref<{ estate_id: string; estate: string }>()
</script>

<template>
  <PageHead title="哪些小区可以改造" lead="照政策的条件排查，缺什么一项一项补。"><template #crumb><RouterLink to="/projects">改造项目</RouterLink></template></PageHead>
  <ProjectOpening v-if="opening" :estate-id="opening.estate_id" :name="opening.estate" @close="opening = undefined" @opened="$router.push('/projects/' + $event)" />
  <section class="card">
    <LoadState :data="estates.data.value" :failed="estates.failed.value" @again="estates.refresh">
      <p v-if="!estates.data.value?.total">暂无小区。</p>
      <table v-else class="t">
        <thead><tr><th>小区</th><th class="n">建成年份</th><th class="n">房屋（户）</th><th class="n">一年投诉</th><th>条件</th><th>待补事项</th><td /></tr></thead>
        <tbody>
          <tr v-for="e in estates.data.value.items" :key="e.estate_id">
            <td><RouterLink v-if="mayKeep" :to="'/estates/' + e.estate_id">{{ e.estate }}</RouterLink><template v-else>{{ e.estate }}</template></td><td class="n">{{ e.built_year }}</td><td class="n">{{ count(e.homes) }}</td><td class="n">{{ e.cases }}</td>
            <td><span class="tag" :class="VERDICTS[e.verdict][1]">{{ VERDICTS[e.verdict][0] }}</span></td><td class="soft">{{ missingWords(e.obstacles.length ? e.obstacles : e.missing) }}</td>
            <td class="n"><span v-if="e.project">{{ e.project }}</span><button v-else-if="mayKeep && e.verdict === 'eligible'" :aria-label="'立项：' + e.estate" @click="opening = e">立项</button></td>
          </tr>
        </tbody>
      </table>
    </LoadState>
  </section>
</template>
