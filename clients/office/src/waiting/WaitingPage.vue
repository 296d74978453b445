<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { allPages, want } from '../api/client'
import { useQuery } from '../api/query'
import LineIcon from '../parts/LineIcon.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { count, day, dayAndTime } from '../words'
import AnswerCells from './AnswerCells.vue'
import { countHomes } from './answers'
import WaitingList from './WaitingList.vue'

// The answers from phones that the list of owners could not verify. The server logs each reading.
const route = useRoute()
const filter = computed(() => route.query as Partial<Record<string, string>>)

const { data, failed, refresh } = useQuery(async () => {
  const { estate, motion, survey, home } = filter.value
  const state = filter.value.state === 'accepted' ? ('accepted' as const) : ('waiting' as const)
  const query = { estate_id: estate, motion_id: motion, survey_id: survey, property_id: home, state }
  const { items } = await want(allPages.GET('/api/v1/staff/waiting-answers', { params: { query } }))
  return { items, state }
})
const answers = computed(() => data.value?.items ?? [])
const showsAccepted = computed(() => data.value?.state === 'accepted')

const origin = computed((): { words: string; to: string } => {
  const { estate, motion, survey, home } = filter.value
  if (motion) return { words: '征询', to: '/motions/' + motion }
  if (survey) return { words: '问卷', to: '/surveys/' + survey }
  if (home) return { words: '房屋', to: '/homes/' + home }
  return estate ? { words: '小区', to: '/estates/' + estate } : { words: '今日待办', to: '/today' }
})
const extent = computed((): string => {
  const estates = new Set(answers.value.map((answer) => answer.estate_id)).size
  const place = estates > 1 ? `${estates} 个小区` : answers.value[0]?.estate
  return place ? `/ ${place} · ${count(countHomes(answers.value))} 户` : ''
})
</script>

<template>
  <PageHead :title="showsAccepted ? '已计入的手机作答' : '核对手机作答'">
    <template #crumb>
      <RouterLink :to="origin.to">{{ origin.words }}</RouterLink> {{ extent }}
    </template>
    <span class="soft secret"><LineIcon name="lock" /> 这里看不到各户选了什么，查看会留下记录</span>
    <RouterLink class="button" :to="{ query: { ...filter, state: showsAccepted ? undefined : 'accepted' } }">
      {{ showsAccepted ? '看待核对的' : '看已计入的' }}
    </RouterLink>
  </PageHead>
  <LoadState :data="data" :failed="failed" @again="refresh">
    <WaitingList v-if="!showsAccepted" :answers="answers" :origin="origin" :reload="refresh" />
    <p v-else-if="!answers.length" class="card">没有已计入的手机作答。</p>
    <section v-else class="card">
      <table class="t cards">
        <thead>
          <tr>
            <th v-for="name in ['小区', '门牌', '居民填的', '电话', '名册上的房主', '作答', '计入']" :key="name">
              {{ name }}
            </th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="answer in answers" :key="answer.id">
            <AnswerCells :answer="answer" />
            <td class="soft" data-label="作答">{{ day(answer.answered_at) }}</td>
            <td class="soft" data-label="计入">
              {{ dayAndTime(answer.decided_at!) }}
              <span v-if="answer.overridden" class="tag wait">后来撤回或改录</span>
            </td>
          </tr>
        </tbody>
      </table>
    </section>
  </LoadState>
</template>

<style scoped>
.secret {
  align-self: center;
}
</style>
