<script setup lang="ts">
import { ref, watch } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import PageTurner from '../parts/PageTurner.vue'
import { CODES, dayAndTime } from '../words'

// The warnings that the deadlines of cases have raised.
const SIZE = 50
const page = ref(1)
const kind = ref<Schema['StaffAlertBody']['kind']>()
watch(kind, () => (page.value = 1))
const alerts = useQuery(() => {
  const query = { kind: kind.value, page: page.value, page_size: SIZE }
  return want(api.GET('/api/v1/staff/complaint-alerts', { params: { query } }))
})
</script>

<template>
  <PageHead title="预警与督办">
    <template #crumb><RouterLink to="/complaints">投诉</RouterLink></template>
    <select v-model="kind" class="in" aria-label="预警种类">
      <option :value="undefined">全部</option>
      <option v-for="(words, code) in CODES.alert" :key="code" :value="code">{{ words }}</option>
    </select>
  </PageHead>
  <section class="card">
    <LoadState :data="alerts.data.value" :failed="alerts.failed.value" @again="alerts.refresh">
      <p v-if="!alerts.data.value!.total">没有预警。</p>
      <template v-else>
        <table class="t tight">
          <thead>
            <tr>
              <th>编号</th>
              <th>预警</th>
              <th>承办部门</th>
              <th>状态</th>
              <th>办理期限</th>
              <th>预警时间</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="(a, i) in alerts.data.value!.items" :key="i">
              <td>
                <RouterLink :to="'/complaints/' + a.complaint_id">{{ a.number }}</RouterLink>
              </td>
              <td :class="{ late: a.kind !== 'due_soon' }">{{ CODES.alert[a.kind] }}</td>
              <td>{{ a.department }}</td>
              <td>{{ CODES.complaint_status[a.status] }}</td>
              <td>{{ dayAndTime(a.due_at) }}</td>
              <td>{{ dayAndTime(a.at) }}</td>
            </tr>
          </tbody>
        </table>
        <PageTurner v-model="page" :total="alerts.data.value!.total" :size="SIZE" />
      </template>
    </LoadState>
  </section>
</template>
