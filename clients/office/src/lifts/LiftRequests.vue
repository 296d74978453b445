<script setup lang="ts">
import { allPages, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import { CODES, day } from '../words'

// The stairwells that want a lift and have no plan, the tasks first. The board itself lists the plans.
const { data: asking, failed } = useQuery(async () => {
  const { items } = await want(allPages.GET('/api/v1/staff/lift-campaigns'))
  return ['waiting', 'wishing', 'deferred'].flatMap((status) => items.filter((c) => c.status === status))
})
</script>

<template>
  <ActionNote :refused="failed" />
  <section v-if="asking?.length" class="card">
    <h2>想装电梯的单元 <small>还没有方案</small></h2>
    <ul class="queue">
      <li v-for="c in asking" :key="c.id">
        <RouterLink :to="'/lifts/' + c.unit_id">{{ c.unit }}</RouterLink>
        <span class="tag" :class="{ wait: c.status === 'waiting' }">{{ CODES.lift_request[c.status] }}</span>
        <span class="soft">
          {{ c.started_at ? day(c.started_at) + '起，' : '' }}{{ c.homes }} 户里 {{ c.want }} 户想装
          {{ c.status === 'deferred' ? '· 原因：' + c.deferral_reason : '' }}
        </span>
        <RouterLink v-if="c.status !== 'deferred'" :to="'/lifts/new?unit=' + c.unit_id">起草方案</RouterLink>
      </li>
    </ul>
  </section>
</template>

<style scoped>
li {
  flex-wrap: wrap;
}
.soft {
  margin-right: auto;
}
</style>
