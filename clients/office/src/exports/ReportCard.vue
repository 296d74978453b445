<script setup lang="ts">
import { computed, ref } from 'vue'
import { loadAreas } from '../api/areas'
import { api } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import DownloadButton from '../parts/DownloadButton.vue'
import { listMonths } from './months'

// The reports that go upward. They hold figures and no people, so the county has them too.
const REPORTS = { monthly: '统计月报', departments: '诉求办理情况通报' } as const
const FORMATS = { xlsx: '下载表格', pdf: '打印' } as const
const months = listMonths()
const month = ref(months[0]!)
const code = ref('')
const areas = useQuery(async () => {
  const all = await loadAreas()
  code.value = all[0]?.code ?? ''
  return all
})
const prefix = computed(() => (areas.data.value?.find((a) => a.code === code.value)?.name ?? '') + month.value.words)

function load(report: keyof typeof REPORTS, format: keyof typeof FORMATS) {
  const query = { month: month.value.code, area: code.value }
  return api.GET(`/api/v1/staff/reports/${report}.${format}`, { params: { query }, parseAs: 'blob' })
}
const mayExportProjects = session.member!.rights.includes('projects.export')
</script>

<template>
  <section class="card">
    <h2>报表</h2>
    <div class="form">
      <label>
        月份
        <select v-model="month">
          <option v-for="m in months" :key="m.code" :value="m">{{ m.words }}</option>
        </select>
      </label>
      <label>
        区域
        <select v-model="code">
          <option v-for="a in areas.data.value" :key="a.code" :value="a.code">{{ a.name }}</option>
        </select>
      </label>
    </div>
    <table class="t">
      <tbody>
        <tr v-for="(name, report) in REPORTS" :key="report">
          <td>{{ name }}</td>
          <td class="n row-actions">
            <DownloadButton
              v-for="(words, format) in FORMATS"
              :key="format"
              class="link"
              :aria-label="`${words}：${name}`"
              :name="`${prefix}${name}.${format}`"
              :load="() => load(report, format)"
            >
              {{ words }}
            </DownloadButton>
          </td>
        </tr>
        <tr v-if="mayExportProjects">
          <td>改造项目台账 <small class="soft">本级全部项目的现状，不分月份</small></td>
          <td class="n">
            <DownloadButton
              class="link"
              aria-label="下载表格：改造项目台账"
              name="改造项目台账.xlsx"
              :load="() => api.GET('/api/v1/staff/projects.xlsx', { parseAs: 'blob' })"
            >
              下载表格
            </DownloadButton>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>
