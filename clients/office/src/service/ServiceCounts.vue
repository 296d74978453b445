<script setup lang="ts">
import { area, CODES, count } from '../words'
import { STATES, type Motion, type Service } from './service'

defineProps<{ motion: Motion; service: Service }>()
</script>

<template>
  <div class="counts">
    <p v-for="state in STATES" :key="state" :class="{ late: state === 'unserved' && service.unserved.heads }">
      {{ CODES.service_state[state] }} <b>{{ count(service[state].heads) }}</b> 户
      <small v-if="motion.kind !== 'willingness'">{{ area(service[state].area_m2) }} ㎡</small>
    </p>
  </div>
</template>

<style scoped>
.counts {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 28px;
}
b {
  font-size: 20px;
}
small {
  display: block;
  color: var(--ink-2);
  font-weight: 400;
}
</style>
