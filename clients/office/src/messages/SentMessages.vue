<script setup lang="ts">
import { computed } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import SplitTable from './SplitTable.vue'

// Whom the automatic messages of a vote, a survey or a notice have reached.
const props = defineProps<{ of: 'motions' | 'surveys' | 'notices'; id: string }>()
const { data, failed, refresh } = useQuery(() =>
  want(api.GET(`/api/v1/staff/${props.of}/{id}/messages`, { params: { path: { id: props.id } } })),
)
const rows = computed(() => ({
  自动通知: data.value?.all,
  其中未投: data.value?.pending,
  结束通知: data.value?.result,
}))
</script>

<template>
  <LoadState :data="data" :failed="failed" @again="refresh">
    <SplitTable v-if="data?.all" :rows="rows" />
    <p v-else class="hint">自动通知尚未发出，或者记录已过保存期限。</p>
  </LoadState>
</template>
