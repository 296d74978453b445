<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import GridBuildings from './GridBuildings.vue'

const members = useQuery(() => want(api.GET('/api/v1/staff/grid-members')))
const chosen = ref<string>()
</script>

<template>
  <PageHead title="网格员和楼栋" lead="网格员在手机上只看到分给自己的楼栋。">
    <template #crumb><RouterLink to="/estates">小区</RouterLink></template>
  </PageHead>
  <section class="card">
    <LoadState :data="members.data.value" :failed="members.failed.value" @again="members.refresh">
      <p v-if="!members.data.value?.total">暂无网格员账号，请街道管理员新建。</p>
      <table v-else class="t">
        <thead><tr><th>网格员</th><th>楼栋</th><td /></tr></thead>
        <tbody>
          <tr v-for="m in members.data.value.items" :key="m.id">
            <td>{{ m.username }}</td><td>{{ m.buildings.map((b) => b.estate + b.label).join('、') || '未分配' }}</td>
            <td class="n"><button class="link" @click="chosen = m.id">分配楼栋</button></td>
          </tr>
        </tbody>
      </table>
    </LoadState>
  </section>
  <GridBuildings v-if="chosen" :member="members.data.value!.items.find((m) => m.id === chosen)!" @close="chosen = undefined" @stored="members.refresh" />
</template>
