<script setup lang="ts">
import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import FormDialog from '../parts/FormDialog.vue'

// Names the owners' vote that decides on a variant.
const props = defineProps<{ plan: Schema['StaffLiftListBody'] }>()
const emit = defineEmits<{ close: []; named: [] }>()
const motion = ref('')
const motions = useQuery(async () => {
  const { items } = await want(api.GET('/api/v1/staff/motions', { params: { query: { page_size: 200 } } }))
  const lifts = items.filter((m) => m.subject === 'lift' && m.scope.id === props.plan.unit_id && m.status !== 'cancelled' && !m.ended)
  motion.value = lifts[0]?.id ?? ''
  return lifts
})
async function store() {
  await want(api.PUT('/api/v1/staff/lift-plans/{id}/motion', { params: { path: { id: props.plan.id } }, body: { motion_id: motion.value } }))
  emit('named')
}
</script>

<template>
  <FormDialog :title="plan.title + '由哪一次表决决定'" deed="确定" :run="store" @close="$emit('close')">
    <p v-if="motions.data.value?.length === 0" class="w">本单元暂无加装电梯的表决。<RouterLink to="/motions/new">新建表决</RouterLink>，事项选“加装电梯”，再回到这里。</p>
    <label v-else class="w">表决<select v-model="motion" required><option v-for="m in motions.data.value" :key="m.id" :value="m.id">{{ m.title }}</option></select></label>
  </FormDialog>
</template>
