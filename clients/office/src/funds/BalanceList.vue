<script setup lang="ts">
import PageHead from '../parts/PageHead.vue'
import BalanceTable from './BalanceTable.vue'

defineProps<{ id: string }>()
</script>

<template>
  <PageHead title="维修资金余额" :estate-id="id">
    <template #crumb>
      <RouterLink to="/funds">资金</RouterLink> / <RouterLink :to="'/funds/estate/' + id">收支</RouterLink>
    </template>
  </PageHead>
  <BalanceTable :purpose="{ type: 'estate', id }" />
</template>
