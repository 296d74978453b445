<script setup lang="ts">
import { ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { allPages, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { Refusal } from '../api/refusal'
import { useEdit } from '../drafts/useEdit'
import type { StaleShares } from '../motions/draft'
import ActionNote from '../parts/ActionNote.vue'
import FormDialog from '../parts/FormDialog.vue'
import type { Plan } from './terms'
import { draftVote } from './vote'

// Names the owners' vote that decides on a variant. draftsAtOnce: it asks nothing if there is no vote to choose.
const props = defineProps<{ plan: Plan; draftsAtOnce?: boolean }>()
const emit = defineEmits<{ close: []; drafted: []; named: [] }>()
const router = useRouter()
const NEW = 'new'
const edit = useEdit(
  () => props.plan,
  ({ motion_id = '' }) => ({ motion_id }),
  { labels: { motion_id: '表决' }, values: { motion_id: nameVote }, others: ({ version }) => ({ 方案版本: version }) },
)
const { form } = edit
form.motion_id = '' // the linked vote is not offered
const motions = useQuery(async (): Promise<Schema['StaffMotionBody'][]> => {
  const { items } = await want(allPages.GET('/api/v1/staff/motions'))
  const lifts = items.filter((m) => m.subject === 'lift' && m.scope.id === props.plan.unit_id && m.status !== 'cancelled' && !m.ended)
    .filter((m) => m.status !== 'draft' || !m.version_sm3) // such a draft is worded for another version
    .filter((m) => m.id !== props.plan.motion_id)
  if (!lifts.length) form.motion_id = NEW
  return lifts
})
function nameVote(id: string): string {
  return id === NEW ? '按这个方案新建表决' : (motions.data.value?.find((m) => m.id === id)?.title ?? '另一次表决')
}

// What the registry has corrected, if that kept the plan from a running vote. Sending again keeps the plan.
const stale = ref<StaleShares>()

async function store() {
  if (form.motion_id === NEW) {
    const address = await draftVote(edit)
    emit('drafted')
    return router.push(address)
  }
  const params = { path: { id: props.plan.id! }, query: { keep_shares: stale.value?.digest } }
  try {
    await want(edit.PUT('/api/v1/staff/lift-plans/{id}/motion', { params, body: form }))
  } catch (error) {
    if (error instanceof Refusal) stale.value = (error.problem as { stale_shares?: StaleShares }).stale_shares
    throw error
  }
  emit('named')
}

const atOnce = useAction(store)
watch(motions.data, (votes) => props.draftsAtOnce && !votes!.length && atOnce.run(), { once: true })
</script>

<template>
  <p v-if="draftsAtOnce && (motions.loading.value || atOnce.busy.value)" class="soft" role="status">正在新建表决…</p>
  <FormDialog v-else :title="plan.title + '由哪一次表决决定'" :deed="form.motion_id === NEW ? '新建表决' : stale ? '仍按原方案' : '确定'" :edit="edit" :run="store" @close="$emit('close')">
    <label class="w">表决<select v-model="form.motion_id" required><option value="" disabled>请选择</option><option v-for="m in motions.data.value" :key="m.id" :value="m.id">{{ m.title }}</option><option :value="NEW">按这个方案新建表决</option></select></label>
    <p v-if="form.motion_id === NEW" class="hint w">先建草稿，核对后再发布。</p>
    <p v-else-if="form.motion_id" class="hint w">请先核对那次表决的全文，写的应是这一版方案。</p>
    <div v-if="stale && form.motion_id !== NEW" class="told w">
      <p v-for="home in stale.plans[0]!.homes" :key="home.property_id"><b>{{ home.label }}</b> {{ home.message }}。</p>
      <RouterLink :to="'/lifts/plans/' + plan.id">修改方案</RouterLink>
    </div>
    <ActionNote class="w" :refused="motions.failed.value ?? atOnce.refused.value" />
  </FormDialog>
</template>
