<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import PageTurner from '../parts/PageTurner.vue'
import { CODES, yuan } from '../words'
import { LOOKS } from './scheme'

const SIZE = 50
const page = ref(1)
const schemes = useQuery(() => want(api.GET('/api/v1/staff/schemes', { params: { query: { page: page.value, page_size: SIZE } } })))
const mayWrite = session.member!.rights.includes('schemes.write')
</script>

<template>
  <PageHead title="改造方案" lead="先听居民想改什么，再写方案、公示、请业主表决。">
    <RouterLink v-if="session.member!.rights.includes('schemes.catalogue')" class="button" to="/schemes/catalogue">改造内容目录</RouterLink>
    <RouterLink v-if="mayWrite" class="button go" to="/schemes/new">新建方案</RouterLink>
  </PageHead>
  <section class="card">
    <LoadState :data="schemes.data.value" :failed="schemes.failed.value" @again="schemes.refresh">
      <div v-if="!schemes.data.value?.total" class="empty"><p>暂无改造方案。小区立项以后，在小区页面编制方案。</p><p v-if="mayWrite"><RouterLink class="button" to="/estates">查看小区</RouterLink></p></div>
      <template v-else>
        <table class="t">
          <thead><tr><th>方案</th><th>范围</th><th>状态</th><th class="n">概算（元）</th><th class="n">计划资金（元）</th></tr></thead>
          <tbody>
            <tr v-for="s in schemes.data.value.items" :key="s.id">
              <td><RouterLink :to="'/schemes/' + s.id">{{ s.title }}</RouterLink> <span class="soft">第 {{ s.version }} 版</span></td><td class="soft">{{ s.scope.label }}</td>
              <td><span v-if="s.status === 'withdrawn'" class="tag none">已撤回</span><span v-else-if="!s.published_at" class="tag none">草稿</span><span v-else class="tag" :class="LOOKS[s.verdict]">{{ CODES.verdict[s.verdict] }}</span></td>
              <td class="n">{{ s.estimate_fen ? yuan(s.estimate_fen) : '未估算' }}</td><td class="n">{{ yuan(s.funds_fen) }}</td>
            </tr>
          </tbody>
        </table>
        <PageTurner v-model="page" :total="schemes.data.value.total" :size="SIZE" unit="个方案" />
      </template>
    </LoadState>
  </section>
</template>
