<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import LoadState from '../parts/LoadState.vue'
import PageTurner from '../parts/PageTurner.vue'
import EndingCard from './EndingCard.vue'
import { endingsVersion, type Ending } from './endings'

// The history of endings: of some subjects, or of the whole area. Without any, it shows `empty` or nothing.
const props = defineProps<{ of?: string | string[]; open?: boolean; empty?: string }>()
defineEmits<{ changed: [] }>()

const PAGE_SIZE = 20
const page = ref(1)
const { data, failed, refresh } = useQuery(async (): Promise<{ items: Ending[]; total: number }> => {
  if (!session.member?.rights.includes('endings.handle')) return { items: [], total: 0 }
  const query = {
    of: props.of ? [String(props.of)] : undefined,
    open: props.open,
    page: page.value,
    page_size: PAGE_SIZE,
  }
  return want(api.GET('/api/v1/staff/endings', { params: { query } }))
})
// An estate's page has a card of its own for outside records.
const listed = computed(() =>
  data.value?.items.filter((e) => !props.of || e.kind !== 'outside_record' || e.status === 'declined'),
)
watch(endingsVersion, refresh)
watch(data, (list) => {
  if (!list?.items.length) page.value = 1
})
</script>

<template>
  <section v-if="empty || failed || listed?.length || (data && data.total > PAGE_SIZE)" class="card">
    <h2>{{ open ? '待办' : '变更登记' }}</h2>
    <LoadState :data="data" :failed="failed" @again="refresh">
      <p v-if="!data?.total">{{ empty }}</p>
      <EndingCard
        v-for="ending in listed"
        :key="ending.id"
        :ending="ending"
        :linked="!of"
        @changed="$emit('changed')"
      />
      <PageTurner v-if="data && data.total > PAGE_SIZE" v-model="page" :total="data.total" :size="PAGE_SIZE" />
    </LoadState>
  </section>
</template>
