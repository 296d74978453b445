<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { saveFile } from '../api/files'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import PageTurner from '../parts/PageTurner.vue'
import { CODES } from '../words'
import { deedWords, fullTime, subjectWords } from './actions'
import AuditIntegrity from './AuditIntegrity.vue'

type Line = Schema['StaffLineBody']
const SIZE = 50
const DAY = 86_400_000 // milliseconds
const ACTORS: Record<string, string> = { console: '服务器命令', resident: '居民', '': '未登录人员' }

const route = useRoute()
const page = ref(1)
const form = reactive({ actor: '', subject: '', name: '', from: '', until: '', refused: false })
// An auditor may not open cases or homes: the page of an object is its history in the log.
const object = computed(() => ({ type: String(route.query.type ?? ''), id: String(route.query.id ?? '') }))
const historyOf = (line: Line) => ({ path: '/audit', query: { type: line.object_type, id: line.object_id } })
const objectWords = (line: Line) => [line.object_kind, line.object_name].filter(Boolean).join('：')
const midnight = (day: string, later = 0) => new Date(Date.parse(day + 'T00:00:00+08:00') + later).toISOString()
const isDay = (day: string) => /^\d{4}-\d\d-\d\d$/.test(day)

const filter = computed(() => ({
  ...(form.actor && { actor_id: form.actor }),
  ...(form.subject && { action: form.subject }),
  ...(form.name && { object_name: form.name }),
  ...(form.refused && { outcome: 'refused' as const }),
  ...(isDay(form.from) && { from: midnight(form.from) }),
  ...(isDay(form.until) && { until: midnight(form.until, DAY) }),
  ...(object.value.id && { object_type: object.value.type, object_id: object.value.id }),
}))
watch(filter, () => (page.value = 1))

const actors = useQuery(() => want(api.GET('/api/v1/staff/audit/actors')))
const lines = useQuery(() => {
  const query = { ...filter.value, page: page.value, page_size: SIZE }
  return want(api.GET('/api/v1/staff/audit', { params: { query } }))
})
const first = computed(() => lines.data.value?.items[0])
const save = useAction(() =>
  saveFile(api.GET('/api/v1/staff/audit.xlsx', { params: { query: filter.value }, parseAs: 'blob' }), '操作记录.xlsx'),
)
</script>

<template>
  <PageHead title="操作记录" lead="谁在什么时候查看、修改了什么。记录被删除或改动，校验时会显示。">
    <button :disabled="save.busy.value || !lines.data.value?.total" @click="save.run()">导出 Excel</button>
  </PageHead>
  <ActionNote :refused="save.refused.value" />
  <AuditIntegrity />
  <section class="card">
    <h2 v-if="object.id">
      {{ first?.object_id === object.id ? objectWords(first) : '所选对象' }} 的记录
      <RouterLink to="/audit">返回全部记录</RouterLink>
    </h2>
    <form class="filters" @submit.prevent>
      <label>
        操作人
        <select v-model="form.actor">
          <option value="">全部</option>
          <option v-for="actor in actors.data.value?.items" :key="actor.id" :value="actor.id">
            {{ actor.name }}（{{ actor.username }}）
          </option>
        </select>
      </label>
      <label>
        事项
        <select v-model="form.subject">
          <option value="">全部</option>
          <option value="paper.check.phone_voter_retracted">{{ CODES.audit_verb.phone_voter_retracted }}</option>
          <option v-for="(label, code) in CODES.audit_subject" :key="code" :value="code">{{ label }}</option>
        </select>
      </label>
      <label>对象<input v-model.lazy.trim="form.name" maxlength="100" placeholder="编号、房屋、账号" /></label>
      <DateField v-model="form.from" label="开始日期" />
      <DateField v-model="form.until" label="结束日期" :min="form.from" />
      <label>
        结果
        <select v-model="form.refused">
          <option :value="false">全部</option>
          <option :value="true">拒绝</option>
        </select>
      </label>
    </form>
    <LoadState :data="lines.data.value" :failed="lines.failed.value" @again="lines.refresh">
      <p v-if="!lines.data.value?.total">没有符合条件的记录。</p>
      <template v-else>
        <table class="t tight">
          <thead>
            <tr>
              <th>序号</th>
              <th>时间</th>
              <th>操作人</th>
              <th>操作</th>
              <th>对象</th>
              <th>理由</th>
              <th>结果</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="line in lines.data.value.items" :key="line.id">
              <td>{{ line.number || '' }}</td>
              <td>{{ fullTime(line.at) }}</td>
              <td>{{ line.staff?.name || ACTORS[line.actor_kind] || line.actor_id }}</td>
              <td :title="line.action">{{ subjectWords(line.action) }}：{{ deedWords(line.action) }}</td>
              <td class="text">
                <RouterLink v-if="line.object_id" :to="historyOf(line)">{{ objectWords(line) }}</RouterLink>
                <template v-else>{{ line.object_kind }}</template>
              </td>
              <td class="text">{{ line.reason }}</td>
              <td>
                <span v-if="!line.sound" class="tag late">已被改动</span>
                <span v-else-if="line.outcome === 'refused'" class="tag wait">拒绝</span>
                <template v-else>成功</template>
              </td>
            </tr>
          </tbody>
        </table>
        <PageTurner v-model="page" :total="lines.data.value.total" :size="SIZE" />
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.filters { display: flex; flex-wrap: wrap; gap: 12px; margin-bottom: 14px; }
.filters label, .filters .date-field { flex: 1 1 140px; min-width: 0; }
.t td { white-space: nowrap; }
.t td.text { white-space: normal; overflow-wrap: anywhere; }
</style>
