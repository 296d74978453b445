<script setup lang="ts">
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import AreaCollections from '../collections/AreaCollections.vue'
import MoneyCard from '../overview/MoneyCard.vue'
import LoadState from '../parts/LoadState.vue'

// The renewal, the money and the collections of the reader's whole area.
const { data: overview, failed, refresh } = useQuery(() => want(api.GET('/api/v1/staff/overview')))
</script>

<template>
  <LoadState :data="overview" :failed="failed" @again="refresh">
    <MoneyCard :overview="overview!" />
    <AreaCollections />
  </LoadState>
</template>
