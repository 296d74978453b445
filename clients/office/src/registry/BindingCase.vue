<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import EndingList from '../endings/EndingList.vue'
import LoadState from '../parts/LoadState.vue'
import { CODES, fullDayAndTime } from '../words'
import BindingComparison from './BindingComparison.vue'
import BindingDecision from './BindingDecision.vue'
import { findLikeliest, summarize, type Request } from './bindings'

// One request: what was written beside what the list says, and the decision.
const props = defineProps<{ request: Request }>()
defineEmits<{ settled: [words: string] }>()

const params = { path: { id: props.request.id } }
const isOpen = computed(() => props.request.status === 'pending' || props.request.unlisted)
const {
  data: file,
  failed,
  refresh,
} = useQuery(async () => (isOpen.value ? want(api.GET('/api/v1/staff/bindings/{id}', { params })) : undefined))

const ownerId = ref('')
watch(file, (read) => (ownerId.value = (read && findLikeliest(read)?.id) ?? ''))
</script>

<template>
  <div class="stack">
    <section v-if="!isOpen" class="card">
      <h2>{{ summarize(request).words }}</h2>
      <p>
        <RouterLink :to="'/homes/' + request.property_id">{{ request.estate }} {{ request.label }}</RouterLink>
        · {{ request.name }} {{ CODES.relation[request.relation] }}
      </p>
      <p v-if="request.decided_at" class="soft">{{ fullDayAndTime(request.decided_at) }}</p>
      <p v-if="request.proof">{{ CODES.proof[request.proof] }}</p>
      <p v-if="request.reason">原因：{{ request.reason }}</p>
    </section>
    <LoadState v-else :data="file" :failed="failed" @again="refresh">
      <BindingComparison :request="request" :file="file!" :owner-id="ownerId" />
      <BindingDecision
        v-if="!request.needs_second"
        v-model:owner-id="ownerId"
        :request="request"
        :file="file!"
        @settled="$emit('settled', $event)"
      />
    </LoadState>
    <EndingList v-if="request.needs_second" :of="request.property_id" open @changed="$emit('settled', '已办理。')" />
  </div>
</template>
