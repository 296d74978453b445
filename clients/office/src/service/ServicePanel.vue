<script setup lang="ts">
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import { loadService, type Motion } from './service'
import ServiceSummary from './ServiceSummary.vue'
import ServiceTable from './ServiceTable.vue'

// A vote's service, with the slot between summary and table. It is loaded again with each new motion.
const props = defineProps<{ motion: Motion }>()
defineEmits<{ changed: [] }>()
const { data: service, failed, refresh } = useQuery(() => loadService(props.motion.id))
</script>

<template>
  <div class="stack">
    <LoadState :data="service" :failed="failed" @again="refresh">
      <ServiceSummary :motion="motion" :service="service!" @changed="$emit('changed')" />
    </LoadState>
    <slot />
    <ServiceTable v-if="service" :motion="motion" :service="service" @changed="$emit('changed')" />
  </div>
</template>
