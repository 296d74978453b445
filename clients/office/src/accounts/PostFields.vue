<script setup lang="ts">
import { computed } from 'vue'
import { loadAreas } from '../api/areas'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { CODES } from '../words'
import AudienceSize from '../parts/AudienceSize.vue'

// An account's role, area and department. `held` is what it has now, which can always stay.
const props = defineProps<{ held?: { role: string; area: string } }>()
const post = defineModel<{ role: string; area: string; department: string }>({ required: true })
const areas = useQuery(loadAreas)
const departments = useQuery(() => want(api.GET('/api/v1/staff/departments')))

// Whoever sees residents belongs to one street or community, never to the whole county.
const LEVELS: Record<string, string[]> = {
  street: ['street'],
  community: ['street', 'community'],
  grid: ['street', 'community'],
}
const isHeld = (area: string) => props.held?.role === post.value.role && props.held.area === area
const fitting = computed(() =>
  (areas.data.value ?? []).filter((a) => isHeld(a.code) || (LEVELS[post.value.role]?.includes(a.type) ?? true)),
)
const chosen = computed(() => fitting.value.find((a) => a.code === post.value.area))
// A whole street or county is never carried over to another role.
function resetArea() {
  if (chosen.value?.type === 'community') return
  post.value.area = props.held?.role === post.value.role ? props.held.area : ''
}

defineExpose({
  nameArea: (code: string): string | undefined => areas.data.value?.find((a) => a.code === code)?.name,
  nameDepartment: (code: string): string | undefined =>
    departments.data.value?.items.find((d) => d.code === code)?.name,
})
</script>

<template>
  <label
    >岗位<select v-model="post.role" required @change="resetArea">
      <option value="" disabled>选择岗位</option>
      <option v-for="(words, role) in CODES.role" :key="role" :value="role">{{ words }}</option>
    </select></label
  >
  <label
    >辖区<select v-model="post.area" required>
      <option value="" disabled>选择辖区</option>
      <option v-for="a in fitting" :key="a.code" :value="a.code">{{ '\u3000'.repeat(a.depth) + a.name }}</option>
    </select></label
  >
  <label v-if="post.role === 'department'" class="w"
    >部门<select v-model="post.department" required>
      <option value="" disabled>选择部门</option>
      <option v-for="d in departments.data.value?.items" :key="d.code" :value="d.code">{{ d.name }}</option>
    </select></label
  >
  <AudienceSize
    v-if="chosen && chosen.type !== 'county'"
    words="管理范围"
    :audience="{ type: chosen.type as 'street' | 'community', id: chosen.code }"
  />
</template>
