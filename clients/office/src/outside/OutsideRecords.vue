<script setup lang="ts">
import { ref } from 'vue'
import { allPages, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import EndingCard from '../endings/EndingCard.vue'
import { endingsVersion } from '../endings/endings'
import LoadState from '../parts/LoadState.vue'
import { onAskedForm } from '../way/errand'

// The outside records of an estate or a lift. Each one's ending has its scans, its second check and its reversal.
const props = defineProps<{ estateId: string; records: Schema['OutsideRecordBody'][] }>()
defineEmits<{ changed: [] }>()

const {
  data: endings,
  failed,
  refresh,
} = useQuery(async () => {
  void endingsVersion.value
  const { items } = await want(allPages.GET('/api/v1/staff/endings', { params: { query: { of: [props.estateId] } } }))
  return Object.fromEntries(items.map((ending) => [ending.id, ending]))
})

const card = ref<HTMLElement>()
onAskedForm(['check_record'], () => card.value?.scrollIntoView({ block: 'center' }))
</script>

<template>
  <section ref="card" class="card" aria-label="线下登记">
    <h2>{{ records[0]!.mark }}</h2>
    <LoadState :data="endings" :failed="failed" @again="refresh">
      <details
        v-for="record in records"
        :key="record.id"
        :open="endings![record.id]?.needs_second || !!endings![record.id]?.tasks"
      >
        <summary>
          <b>{{ record.place }}{{ record.title }}</b>
          <span class="tag" :class="record.counts ? 'done' : 'wait'">{{ record.outcome_words }}</span>
          <small class="soft">{{ record.facts.join('；') }}</small>
        </summary>
        <EndingCard v-if="endings![record.id]" :ending="endings![record.id]!" @changed="$emit('changed')" />
      </details>
    </LoadState>
  </section>
</template>

<style scoped>
summary {
  padding: 6px 0;
}
small {
  display: block;
  font-size: 13px;
}
details + details {
  border-top: 1px solid var(--line);
}
</style>
