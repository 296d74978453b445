<script setup lang="ts">
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { describeUnverifiable } from '../registry/unverifiable'
import { count } from '../words'
import LoadState from './LoadState.vue'

// Names the place that something is about to reach, with its number of homes.
const props = defineProps<{
  audience: Schema['AudienceBody']
  buildingIds?: string[] | null
  words?: string
  surveyUnit?: 'household' | 'person' // of a survey that needs verified homes
}>()
const { data, failed, refresh } = useQuery(() => {
  const { type, id } = props.audience
  return want(
    api.GET('/api/v1/staff/audience', {
      params: { query: { type, id, building_ids: props.buildingIds ?? undefined, survey_unit: props.surveyUnit } },
    }),
  )
})
const WHOLE: Record<string, string> = { street: '（全街道）', community: '（全社区）' }
</script>

<template>
  <div class="w">
    <LoadState :data="data" :failed="failed" @again="refresh">
      <p :class="{ told: WHOLE[audience.type] }">
        {{ words ?? '发给' }}：<b>{{ data!.label }}{{ WHOLE[audience.type] }}，共 {{ count(data!.homes) }} 户</b>
        <small class="soft">（不含车位、储藏室）</small>
      </p>
      <p v-if="data!.unverifiable_homes" class="told">{{ describeUnverifiable(data!.unverifiable_homes) }}。</p>
    </LoadState>
  </div>
</template>
