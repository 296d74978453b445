<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { CODES, day } from '../words'

// The stairwells that want a lift and have no plan, the tasks first. The board's table lists the plans.
const props = defineProps<{ stairwells: NonNullable<Schema['StaffBoardBody']['wishing']> }>()
const asking = computed(() =>
  ['waiting', 'wishing', 'deferred'].flatMap((status) => props.stairwells.filter((c) => c.status === status)),
)
</script>

<template>
  <section class="card">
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
