<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { allPages, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'

// Who gets a notice or a survey: the whole area, an estate, one building or one stairwell. None is preselected.
type Audience = Schema['AudienceBody']
const props = defineProps<{ own: { code: string; name: string; type: string }; label?: string; hasTicks?: boolean }>()
const audience = defineModel<Audience>({ required: true })

// A stored draft names its building or stairwell, and not the estate of it.
const storedPart = ref<Audience>()
const wider = ref('')
const estates = useQuery(() => want(allPages.GET('/api/v1/staff/estates')))
const isEstate = computed(() => !['', props.own.code, storedPart.value?.id].includes(wider.value))
const estateName = computed(() => estates.data.value?.items.find((e) => e.id === wider.value)?.name ?? '')
const isChoosing = ref(false)
const parts = useQuery(async () => {
  if (!isChoosing.value || !isEstate.value) return []
  const params = { path: { id: wider.value } }
  const [buildings, units] = await Promise.all([
    want(allPages.GET('/api/v1/staff/estates/{id}/buildings', { params })),
    want(allPages.GET('/api/v1/staff/estates/{id}/units', { params })),
  ])
  return buildings.items.flatMap((b) => [
    { type: 'building' as const, id: b.id, name: b.building, homes: b.homes },
    ...units.items
      .filter((u) => u.building === b.building && u.unit)
      .map((u) => ({ type: 'unit' as const, id: u.id, name: u.building + u.unit, homes: u.homes })),
  ])
})

watch(
  () => audience.value.id,
  (id) => {
    if (parts.data.value?.some((p) => p.id === id)) return
    if (id && id !== props.own.code && audience.value.type !== 'estate') storedPart.value = { ...audience.value }
    wider.value = id
  },
  { immediate: true },
)

function chooseWider() {
  isChoosing.value = true
  const type = isEstate.value ? 'estate' : (props.own.type as Audience['type'])
  const label = isEstate.value ? estateName.value : props.own.name
  audience.value = wider.value === storedPart.value?.id ? storedPart.value : { type, id: wider.value, label }
}
const part = computed({
  get: () => audience.value.id,
  set: (id) => {
    const found = parts.data.value?.find((p) => p.id === id)
    audience.value = { type: found?.type ?? 'estate', id, label: estateName.value + (found?.name ?? '') }
  },
})
</script>

<template>
  <label>
    {{ label ?? '发布范围' }}
    <select v-model="wider" @change="chooseWider">
      <option value="" disabled>请选择</option>
      <option v-if="storedPart" :value="storedPart.id">{{ storedPart.label }}</option>
      <option v-for="e in estates.data.value?.items" :key="e.id" :value="e.id">
        {{ e.name }}，{{ e.properties }} 户
      </option>
      <option :value="own.code">{{ own.name }}全部居民</option>
    </select>
  </label>
  <label v-if="isEstate">
    楼栋或单元
    <select v-model="part" @pointerenter="isChoosing = true" @focus="isChoosing = true">
      <option :value="wider">{{ hasTicks ? '下面勾选的楼栋' : '整个小区' }}</option>
      <option v-for="p in parts.loading.value ? [] : parts.data.value" :key="p.id" :value="p.id">
        {{ p.name }}，{{ p.homes }} 户
      </option>
    </select>
  </label>
</template>
