<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import PageTurner from '../parts/PageTurner.vue'
import CollectionsCard from './CollectionsCard.vue'

// The running collections of the office's area, a few at a time.
const SIZE = 5
const page = ref(1)
const { data, failed } = useQuery(() => {
  const query = { status: 'open' as const, page: page.value, page_size: SIZE }
  return want(api.GET('/api/v1/staff/collections', { params: { query } }))
})
</script>

<template>
  <ActionNote v-if="failed" :refused="failed" />
  <CollectionsCard v-else-if="data" :collections="data.items">
    <PageTurner v-if="data.total > SIZE" v-model="page" :total="data.total" :size="SIZE" unit="项" />
  </CollectionsCard>
</template>
