<script setup lang="ts">
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import RollReport from './RollReport.vue'

// What owners said is wrong in a vote's roll. They wait for an answer also after the vote has begun or ended.
const props = defineProps<{ id: string }>()
const params = { path: { id: props.id } }
const motion = useQuery(() => want(api.GET('/api/v1/staff/motions/{id}', { params })))
const { data, failed, refresh } = useQuery(() => want(api.GET('/api/v1/staff/motions/{id}/roll-reports', { params })))
</script>

<template>
  <PageHead title="业主对名册的意见" :estate-id="motion.data.value?.estate_id">
    <template #crumb>
      <RouterLink v-if="motion.data.value" :to="`/motions/${id}/draft`">{{ motion.data.value.title }}</RouterLink>
    </template>
  </PageHead>
  <LoadState :data="data" :failed="failed" @again="refresh">
    <section class="card">
      <RollReport v-for="r in data!.items" :key="r.id" :motion-id="id" :report="r" @answered="refresh" />
      <p v-if="!data!.total" class="soft">没有业主提出意见。</p>
    </section>
  </LoadState>
</template>
