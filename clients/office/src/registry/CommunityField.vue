<script setup lang="ts">
import { computed } from 'vue'
import { loadAreas } from '../api/areas'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'

// The communities of one's street. `present` is offered too: an estate may lie directly under the street.
const props = defineProps<{ present: string }>()
const code = defineModel<string>({ required: true })
const { data, failed, refresh } = useQuery(loadAreas)
const areas = computed(() => data.value?.filter((area) => area.type === 'community' || area.code === props.present))
defineExpose({ nameArea: (of: string): string | undefined => data.value?.find((area) => area.code === of)?.name })
</script>

<template>
  <LoadState :data="data" :failed="failed" @again="refresh">
    <label>
      所属社区
      <select v-model="code">
        <option v-for="area in areas" :key="area.code" :value="area.code">{{ area.name }}</option>
      </select>
    </label>
  </LoadState>
</template>
