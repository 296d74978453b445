<script setup lang="ts">
import { allPages, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'

// Limits a notice to some buildings of its estate. With none ticked, it goes to all.
const props = defineProps<{ estateId: string; ids: string[] }>()
const emit = defineEmits<{ change: [ids: string[]] }>()
const { data, failed } = useQuery(() =>
  want(allPages.GET('/api/v1/staff/estates/{id}/buildings', { params: { path: { id: props.estateId } } })),
)

function toggle(id: string): void {
  emit('change', props.ids.includes(id) ? props.ids.filter((other) => other !== id) : [...props.ids, id])
}
</script>

<template>
  <div v-if="ids.length || (data?.items.length ?? 0) > 2" class="w ticks" role="group" aria-label="只发给几栋">
    <span class="soft">或只发给</span>
    <label v-for="b in data?.items" :key="b.id" :class="{ on: ids.includes(b.id) }">
      <input type="checkbox" :checked="ids.includes(b.id)" @change="toggle(b.id)" /> {{ b.building }}
      <small class="soft">{{ b.homes }} 户</small>
    </label>
  </div>
  <ActionNote class="w" :refused="failed" />
</template>

<style scoped>
.ticks {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  margin: 0;
}
label {
  padding: 4px 9px;
  border: 1px solid var(--none);
  border-radius: var(--radius);
}
.on {
  border-color: var(--brand);
  background: var(--brand-soft);
}
</style>
