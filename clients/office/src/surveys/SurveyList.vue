<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import PageTurner from '../parts/PageTurner.vue'
import { CODES, day } from '../words'

const SIZE = 50
const page = ref(1)
const surveys = useQuery(() => want(api.GET('/api/v1/staff/surveys', { params: { query: { page: page.value, page_size: SIZE } } })))
const mayWrite = session.member!.rights.includes('surveys.write')
</script>

<template>
  <PageHead title="问卷"><RouterLink v-if="mayWrite" class="button go" to="/surveys/new">发起问卷</RouterLink></PageHead>
  <section class="card">
    <LoadState :data="surveys.data.value" :failed="surveys.failed.value" @again="surveys.refresh">
      <div v-if="!surveys.data.value?.total" class="empty">
        <p>暂无问卷。改造前的入户问卷和完工后的满意度调查，从小区的页面发起。</p>
        <p v-if="mayWrite"><RouterLink class="button" to="/estates">去选小区</RouterLink></p>
      </div>
      <template v-else>
        <table class="t">
          <thead><tr><th>标题</th><th>调查范围</th><th>状态</th><th>时间</th></tr></thead>
          <tbody>
            <tr v-for="s in surveys.data.value.items" :key="s.id">
              <td><RouterLink :to="'/surveys/' + s.id">{{ s.title }}</RouterLink> <span v-if="s.grade_conflicts" class="tag late">分级有误</span></td><td class="soft">{{ s.audience.label }}</td>
              <td><span v-if="s.counting" class="tag wait">待出结果</span><span v-else class="tag" :class="s.status === 'open' ? 'done' : 'none'">{{ CODES.survey_status[s.status] }}</span></td><td class="when">{{ day(s.opens_at) }}至{{ day(s.closes_at) }}</td>
            </tr>
          </tbody>
        </table>
        <PageTurner v-model="page" :total="surveys.data.value.total" :size="SIZE" unit="份" />
      </template>
    </LoadState>
  </section>
</template>
