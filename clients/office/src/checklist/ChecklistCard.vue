<script setup lang="ts">
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import ActionNote from '../parts/ActionNote.vue'
import type { Matter } from '../seal/matters'
import { omitMatters } from './checklist'
import ChecklistRows from './ChecklistRows.vue'

// The checklist on the page of its vote. It is loaded again whenever `version` changes.
// It leaves out `shownMatters`, which the page names elsewhere.
const props = defineProps<{ id: string; version?: unknown; note?: string; shownMatters?: Matter[] }>()
const emit = defineEmits<{ changed: [] }>()
const { data, failed, refresh } = useQuery(async () => {
  void props.version
  if (!session.member!.rights.includes('motions.conduct')) return undefined
  return want(api.GET('/api/v1/staff/checklists/{id}', { params: { path: { id: props.id } } }))
})

function reload(): void {
  if (props.version) emit('changed')
  else void refresh()
}
</script>

<template>
  <ActionNote :refused="failed" />
  <section v-if="data?.items.length" class="card flat checklist-card" aria-label="办理清单">
    <h2>
      办理清单 <small>{{ note }}</small>
    </h2>
    <ChecklistRows :id="id" of="motions" :lines="omitMatters(data.items, shownMatters ?? [])" @changed="reload" />
  </section>
</template>

<style scoped>
.checklist-card {
  margin-bottom: 16px;
}
</style>
