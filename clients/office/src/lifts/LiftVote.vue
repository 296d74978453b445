<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import FormDialog from '../parts/FormDialog.vue'
import type { Plan } from './terms'
import { draftVote } from './vote'

// Names the owners' vote that decides on a variant.
const props = defineProps<{ plan: Plan }>()
const emit = defineEmits<{ close: []; drafted: []; named: [] }>()
const router = useRouter()
const NEW = 'new'
const motion = ref('')
const motions = useQuery(async () => {
  const { items } = await want(allPages.GET('/api/v1/staff/motions'))
  const lifts = items.filter((m) => m.subject === 'lift' && m.scope.id === props.plan.unit_id && m.status !== 'cancelled' && !m.ended)
    .filter((m) => m.status !== 'draft' || !m.version_sm3) // such a draft is worded for another version
    .filter((m) => m.id !== props.plan.motion_id)
  if (!lifts.length) motion.value = NEW
  return lifts
})
async function store() {
  if (motion.value === NEW) {
    const address = await draftVote(props.plan.id!)
    emit('drafted')
    return router.push(address)
  }
  await want(api.PUT('/api/v1/staff/lift-plans/{id}/motion', { params: { path: { id: props.plan.id! } }, body: { motion_id: motion.value } }))
  emit('named')
}
</script>

<template>
  <FormDialog :title="plan.title + '由哪一次表决决定'" :deed="motion === NEW ? '新建表决' : '确定'" :run="store" @close="$emit('close')">
    <label class="w">表决<select v-model="motion" required><option value="" disabled>请选择</option><option v-for="m in motions.data.value" :key="m.id" :value="m.id">{{ m.title }}</option><option :value="NEW">按这个方案新建表决</option></select></label>
    <p v-if="motion === NEW" class="hint w">先建草稿，核对后再发布。</p>
    <p v-else-if="motion" class="hint w">请先核对那次表决的全文，写的应是这一版方案。</p>
  </FormDialog>
</template>
