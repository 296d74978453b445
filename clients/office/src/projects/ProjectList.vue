<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { saveFile } from '../api/files'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import ActionNote from '../parts/ActionNote.vue'
import BarLine from '../parts/BarLine.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import PageTurner from '../parts/PageTurner.vue'
import { CODES, count } from '../words'
import { lacksProgress } from './finished'
import LedgerImport from './LedgerImport.vue'

const SIZE = 50
const page = ref(1)
const projects = useQuery(() => want(api.GET('/api/v1/staff/projects', { params: { query: { page: page.value, page_size: SIZE, with_stage: true } } })))
const importing = ref(false)
const may = (right: string) => session.member!.rights.includes(right)
const table = useAction(() => saveFile(api.GET('/api/v1/staff/projects.xlsx', { parseAs: 'blob' }), '改造项目台账.xlsx'))
</script>

<template>
  <PageHead title="改造项目">
    <button v-if="may('projects.import')" @click="importing = true">导入台账</button>
    <button v-if="may('projects.export')" :disabled="table.busy.value" @click="table.run">导出台账</button>
    <RouterLink v-if="may('candidates.read')" class="button go" to="/projects/candidates">哪些小区可以改造</RouterLink>
  </PageHead>
  <ActionNote :refused="table.refused.value" />
  <LedgerImport v-if="importing" @close="importing = false" @stored="projects.refresh" />
  <section class="card">
    <LoadState :data="projects.data.value" :failed="projects.failed.value" @again="projects.refresh">
      <div v-if="!projects.data.value?.total" class="empty"><p v-if="session.member!.role === 'department'">暂无改造项目。街道指定本单位参与的项目会列在这里。</p><p v-else>暂无改造项目。小区摸底、征询意愿以后，编制方案时会列在这里。</p><p v-if="may('registry.read')"><RouterLink class="button" to="/estates">查看小区</RouterLink></p></div>
      <template v-else>
        <table class="t">
          <thead><tr><th>项目</th><th>阶段</th><th>工程进度</th><td /><th class="n">待整改</th><th class="n">住宅（户）</th></tr></thead>
          <tbody>
            <tr v-for="p in projects.data.value.items" :key="p.id">
              <td><RouterLink :to="`/estates/${p.estate_id}?project=${p.id}`">{{ p.name }}</RouterLink><span v-if="p.zone" class="soft">　{{ p.estate }}{{ p.zone === p.name ? '' : ' · ' + p.zone }}</span></td><td>{{ CODES.estate_stage[p.stage!] }} <span v-if="p.delays?.length" class="late" :title="p.delays.map((delay) => delay.message).join('；')">超期</span></td>
              <td class="gb"><BarLine :whole="10000" :parts="[{ value: p.works_done_bp }]" /></td><td class="n">{{ lacksProgress(p) ? '未填' : p.works_done_bp / 100 + '%' }}</td>
              <td class="n" :class="{ late: p.late_problems }">{{ p.open_problems || '' }}</td><td class="n">{{ count(p.households) }}</td>
            </tr>
          </tbody>
        </table>
        <PageTurner v-model="page" :total="projects.data.value.total" :size="SIZE" unit="个项目" />
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.t td.gb { width: 30%; }
</style>
