<script setup lang="ts">
import { ref } from 'vue'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import { loadService, type Motion } from '../service/service'
import ServiceSummary from '../service/ServiceSummary.vue'
import HouseholdList from './HouseholdList.vue'
import ReminderLines from './ReminderLines.vue'

// 通知与送达 of a published vote or assembly: what is done for many at once, then one row for each household.
const props = defineProps<{ motion: Motion }>()
defineEmits<{ changed: [] }>()
const { data: service, failed, refresh } = useQuery(() => loadService(props.motion.id))
const list = ref<InstanceType<typeof HouseholdList>>()
</script>

<template>
  <div class="stack">
    <LoadState :data="service" :failed="failed" @again="refresh">
      <ServiceSummary :motion="motion" :service="service!" @changed="$emit('changed')">
        <ReminderLines :motion="motion" @texted="list?.refresh()" />
      </ServiceSummary>
      <HouseholdList ref="list" :motion="motion" :service="service!" @changed="$emit('changed')" />
    </LoadState>
  </div>
</template>
