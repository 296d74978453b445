<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import { allPages, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import ConflictNote from '../drafts/ConflictNote.vue'
import { useEdit } from '../drafts/useEdit'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'

const props = defineProps<{ member: Schema['DoorsGridMember'] }>()
const emit = defineEmits<{ close: []; stored: [] }>()
const names = new Map<string, string>() // of the buildings that have been shown, by id
const edit = useEdit(
  () => props.member,
  ({ buildings }) => {
    for (const { id, label } of buildings) names.set(id, label)
    return { building_ids: buildings.map((b) => b.id) }
  },
  {
    labels: { building_ids: '楼栋' },
    values: { building_ids: (ids: string[]): string => ids.map((id) => names.get(id)).join('、') },
  },
)
const { form } = edit
const estate = ref('')

const estates = useQuery(async () => {
  const all = await want(allPages.GET('/api/v1/staff/estates'))
  estate.value ||= all.items.find((e) => e.name === props.member.buildings[0]?.estate)?.id ?? ''
  return all.items
})
const buildings = useQuery(async () => {
  if (!estate.value) return []
  const { items } = await want(allPages.GET('/api/v1/staff/estates/{id}/buildings', { params: { path: { id: estate.value } } }))
  for (const { id, building } of items) names.set(id, building)
  return items
})
const store = useAction(async () => {
  await want(edit.PUT('/api/v1/staff/grid-members/{id}/buildings', { params: { path: { id: props.member.id } }, body: form }))
  emit('stored')
  emit('close')
})
</script>

<template>
  <ModalDialog :title="member.username + ' 的楼栋'" @close="$emit('close')">
    <form @submit.prevent="store.run">
      <label>小区<select v-model="estate"><option value="" disabled>选择小区</option><option v-for="e in estates.data.value" :key="e.id" :value="e.id">{{ e.name }}</option></select></label>
      <LoadState :data="buildings.data.value" :failed="buildings.failed.value" @again="buildings.refresh">
        <p class="buildings"><label v-for="b in buildings.data.value" :key="b.id"><input v-model="form.building_ids" type="checkbox" :value="b.id" /> {{ b.building }}（{{ b.homes }} 户）</label></p>
      </LoadState>
      <p class="hint">共选了 {{ form.building_ids.length }} 栋，可以换一个小区接着选。</p>
      <ConflictNote :edit="edit" />
      <ActionNote :refused="store.refused.value" />
      <p class="ends"><button type="button" @click="$emit('close')">返回</button><button class="go" :disabled="store.busy.value">保存</button></p>
    </form>
  </ModalDialog>
</template>

<style scoped>
.buildings { display: grid; grid-template-columns: repeat(3, 1fr); gap: 8px; margin-top: 12px; }
.buildings label { font-size: 14px; color: var(--ink); }
.buildings input { display: inline; width: auto; margin: 0; }
</style>
