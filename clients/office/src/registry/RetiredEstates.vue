<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import PageTurner from '../parts/PageTurner.vue'
import { fullDay } from '../words'

const PAGE_SIZE = 50
const isOpen = ref(false)
const page = ref(1)
const { data, failed, refresh } = useQuery(async () => {
  const query = { retired: true, page: page.value, page_size: PAGE_SIZE }
  return isOpen.value ? want(api.GET('/api/v1/staff/estates', { params: { query } })) : undefined
})
</script>

<template>
  <details class="card" @toggle="isOpen = ($event.target as HTMLDetailsElement).open">
    <summary>已注销的小区</summary>
    <LoadState v-if="isOpen" :data="data" :failed="failed" @again="refresh">
      <p v-if="!data?.total">没有已注销的小区。</p>
      <p v-for="e in data?.items" :key="e.id">
        <RouterLink :to="'/estates/' + e.id">{{ e.name }}</RouterLink>
        <span class="soft">（{{ e.community }} {{ fullDay(e.retired_at!) }}注销）</span>
      </p>
      <PageTurner v-if="data && data.total > PAGE_SIZE" v-model="page" :total="data.total" :size="PAGE_SIZE" />
    </LoadState>
  </details>
</template>

<style scoped>
a {
  text-decoration: underline;
}
p {
  margin-top: 8px;
}
</style>
