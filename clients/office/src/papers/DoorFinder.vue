<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import { CODES } from '../words'

// Finds a voter of a motion by building and door.
const props = defineProps<{ motionId: string }>()
const home = defineModel<Schema['DoorsHome']>()
const building = ref('')

const plan = useQuery(() => {
  const params = { path: { id: props.motionId }, query: building.value ? { building: building.value } : {} }
  return want(api.GET('/api/v1/staff/motions/{id}/doors', { params }))
})
const homes = computed(() =>
  (plan.data.value?.units ?? []).flatMap((unit) => [...unit.floors].reverse().flatMap((floor) => floor.homes)),
)
const shown = computed({
  get: () => building.value || plan.data.value?.building,
  set: (b) => (building.value = b ?? ''),
})
watch(building, () => (home.value = undefined))
</script>

<template>
  <div class="w">
    <LoadState :data="plan.data.value" :failed="plan.failed.value" @again="plan.refresh">
      <div class="form">
        <label
          >楼栋
          <select v-model="shown">
            <option v-for="name in plan.data.value!.buildings" :key="name" :value="name">
              {{ name || '不分楼栋' }}
            </option>
          </select>
        </label>
        <label
          >门牌
          <select v-model="home" required :disabled="plan.loading.value">
            <option v-for="h in homes" :key="h.property_id" :value="h">
              {{ h.label }}（{{ CODES.door_state[h.state] }}）
            </option>
          </select>
        </label>
      </div>
    </LoadState>
  </div>
</template>
