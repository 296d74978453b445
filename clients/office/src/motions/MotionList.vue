<script setup lang="ts">
import { ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import PageTurner from '../parts/PageTurner.vue'
import { CODES } from '../words'
import MotionTable from './MotionTable.vue'

type Motion = Schema['StaffMotionBody']
type Status = Motion['status']

const SIZE = 50
const FILTERS = ['', 'open', 'counting', 'draft', 'scheduled', 'closed', 'cancelled']
const route = useRoute()
const router = useRouter()
const status = ref((route.query.status as string) ?? '')
const page = ref(Number(route.query.page) || 1)
const mayWrite = session.member!.rights.includes('motions.draft')

const motions = useQuery(() => {
  const query = { page: page.value, page_size: SIZE, ...(status.value && { status: status.value as Status }) }
  return want(api.GET('/api/v1/staff/motions', { params: { query } }))
})
watch([status, page], () => router.replace({ query: { ...(status.value && { status: status.value }), ...(page.value > 1 && { page: page.value }) } }))

function choose(value: string) {
  status.value = value
  page.value = 1
}
</script>

<template>
  <PageHead title="表决">
    <RouterLink v-if="mayWrite" class="button" to="/assemblies/new">新建业主大会</RouterLink>
    <RouterLink v-if="mayWrite" class="button go" to="/motions/new">新建表决</RouterLink>
  </PageHead>
  <section class="card flat">
    <div class="tabs">
      <button v-for="value in FILTERS" :key="value" :class="{ on: status === value }" :aria-pressed="status === value" @click="choose(value)">
        {{ value ? CODES.motion_status[value] : '全部' }}
      </button>
    </div>
    <div class="inside">
      <LoadState :data="motions.data.value" :failed="motions.failed.value" @again="motions.refresh">
        <div v-if="!motions.data.value?.total" class="empty">
          <p>{{ status ? '没有符合条件的表决。' : '暂无表决。' }}</p>
          <template v-if="!status && mayWrite">
            <p class="soft">先导入名册，再发起意愿征询或者业主表决。</p>
            <p><RouterLink class="button" to="/estates/import">导入名册</RouterLink></p>
          </template>
        </div>
        <MotionTable v-else :motions="motions.data.value.items" />
        <PageTurner v-if="motions.data.value?.total" v-model="page" :total="motions.data.value.total" :size="SIZE" unit="项" />
      </LoadState>
    </div>
  </section>
</template>

<style scoped>
.inside { padding: 12px 20px 16px; }
@media screen and (max-width: 600px) {
  .inside { padding: 0 10px 12px; }
}
</style>
