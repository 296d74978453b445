<script setup lang="ts">
import { api, want, writeCount } from '../api/client'
import { useQuery } from '../api/query'

// The answers of 摸底 that make an estate 不符合条件.
const props = defineProps<{ id: string }>()
const { data: estate, failed } = useQuery(() => {
  void writeCount.value // the findings are corrected on the same page
  return want(api.GET('/api/v1/staff/estates/{id}/eligibility', { params: { path: { id: props.id } } }))
})
</script>

<template>
  <p v-if="failed" class="soft">未能读取原因：{{ failed.message }}</p>
  <ul v-else-if="estate?.obstacles.length" class="obstacles" aria-label="不符合条件的原因">
    <li v-for="obstacle in estate.obstacles" :key="obstacle.code">{{ obstacle.message }}</li>
  </ul>
</template>

<style scoped>
.obstacles {
  margin: 6px 0 0;
  padding-left: 20px;
}
</style>
