<script setup lang="ts">
import { ref, watch } from 'vue'
import LedgerTable from '../funds/LedgerTable.vue'
import { useLedger } from '../funds/useLedger'
import ActionNote from '../parts/ActionNote.vue'
import type { Detail } from './collection'

// The booked payments, refunds and expenses of one collection.
const props = defineProps<{ collection: Detail }>()
defineEmits<{ changed: [] }>()
const { id, estate_id: estateId } = props.collection
const { data, failed, refresh, page } = useLedger({ purpose_type: 'estate', purpose_id: estateId, collection_id: id })
watch(() => props.collection, refresh)
const table = ref<InstanceType<typeof LedgerTable>>()
watch(table, (shown) => shown?.$el.scrollIntoView({ block: 'nearest' }))
</script>

<template>
  <div>
    <ActionNote :refused="failed" />
    <LedgerTable
      v-if="data"
      ref="table"
      v-model:page="page"
      :items="data.items"
      :total="data.total"
      @changed="$emit('changed')"
    >
      <RouterLink :to="`/estates/${estateId}?do=record_expenses`">登记支出</RouterLink>
    </LedgerTable>
  </div>
</template>
