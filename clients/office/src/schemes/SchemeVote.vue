<script setup lang="ts">
import { allPages, want } from '../api/client'
import { useQuery } from '../api/query'
import { useEdit } from '../drafts/useEdit'
import FormDialog from '../parts/FormDialog.vue'
import type { Scheme } from './scheme'

// Names a vote that was drafted by hand as the one on a scheme's present version.
const props = defineProps<{ scheme: Scheme }>()
const emit = defineEmits<{ close: []; named: [] }>()
const motions = useQuery(async () => {
  const lists = await Promise.all(
    (['draft', 'scheduled'] as const).map((status) =>
      want(allPages.GET('/api/v1/staff/motions', { params: { query: { status } } })),
    ),
  )
  return lists.flatMap((list) => list.items).filter((m) => m.subject === 'scheme')
})
const nameVote = (id: string): string => motions.data.value?.find((m) => m.id === id)?.title ?? '另一次表决'
const edit = useEdit(
  () => props.scheme,
  ({ motion_id = '' }) => ({ motion_id }),
  { labels: { motion_id: '表决' }, values: { motion_id: nameVote }, others: ({ version }) => ({ 方案版本: version }) },
)
const { form } = edit

async function store() {
  const params = { path: { id: props.scheme.id } }
  await want(edit.PUT('/api/v1/staff/schemes/{id}/motion', { params, body: form }))
  emit('named')
}
</script>

<template>
  <FormDialog title="关联已有表决" deed="确定" :edit="edit" :run="store" @close="$emit('close')">
    <label class="w">
      表决
      <select v-model="form.motion_id" required>
        <option v-for="m in motions.data.value" :key="m.id" :value="m.id">{{ m.scope.label }}：{{ m.title }}</option>
      </select>
    </label>
    <p class="hint w">可以关联事项为改造方案、且尚未开始投票的表决。</p>
  </FormDialog>
</template>
