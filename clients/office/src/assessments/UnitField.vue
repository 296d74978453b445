<script setup lang="ts">
import { computed } from 'vue'
import { loadAreas } from '../api/areas'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'

// A community or a department: whom a decision or a finding is for.
type Unit = Schema['StaffAssessedUnit']
const unit = defineModel<Unit>({ required: true })

const units = useQuery(async () => {
  const [areas, departments] = await Promise.all([loadAreas(), want(api.GET('/api/v1/staff/departments'))])
  const communities = areas.filter((a) => a.type === 'community')
  return [
    ...communities.map((a): Unit => ({ kind: 'community', code: a.code, name: a.name })),
    ...departments.items.map((d): Unit => ({ kind: 'department', code: d.code, name: d.name })),
  ]
})
const chosen = computed({
  get: () => unit.value.code,
  set: (code) => {
    const found = units.data.value?.find((u) => u.code === code)
    if (found) unit.value = { kind: found.kind, code }
  },
})
</script>

<template>
  <label>责任单位<select v-model="chosen" required><option value="" disabled>选择社区或者部门</option><option v-for="u in units.data.value" :key="u.code" :value="u.code">{{ u.name }}</option></select></label>
</template>
