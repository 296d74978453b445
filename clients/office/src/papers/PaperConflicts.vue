<script setup lang="ts">
import { ref } from 'vue'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import ConflictCase from './ConflictCase.vue'
import DisputeCase from './DisputeCase.vue'

const props = defineProps<{ id: string }>()
const path = { id: props.id }
const query = { status: 'conflict' as const }
const conflicts = useQuery(() => want(allPages.GET('/api/v1/staff/motions/{id}/voters', { params: { path, query } })))
const estateId = ref('')
const isPoll = ref(false)
const disputes = useQuery(async () => {
  const [all, motion] = await Promise.all([
    want(api.GET('/api/v1/staff/motions/{id}/disputes', { params: { path } })),
    want(api.GET('/api/v1/staff/motions/{id}', { params: { path } })),
  ])
  estateId.value = motion.estate_id
  isPoll.value = motion.kind === 'willingness'
  const open = (all.items ?? []).filter((d) => d.status === 'open')
  return open.map((dispute) => ({ dispute, asked: { ...motion, motion_id: props.id } }))
})
const isSettled = ref(false)
async function settled() {
  isSettled.value = true
  await disputes.refresh()
}
</script>

<template>
  <PageHead :title="isPoll ? '待确认的征询表' : '待确认的表决票'" :estate-id="estateId">
    <template #crumb><RouterLink to="/motions">表决</RouterLink> / <RouterLink :to="'/motions/' + id">回到这次{{ isPoll ? '征询' : '表决' }}</RouterLink></template>
  </PageHead>
  <section class="card">
    <h2>纸质票与手机票不一致 <small>业主可在手机上确认，或在两名见证人面前确认；确认前以手机票为准</small></h2>
    <LoadState :data="conflicts.data.value" :failed="conflicts.failed.value" @again="conflicts.refresh">
      <p v-if="!conflicts.data.value?.total" class="soft">暂无。</p>
      <ConflictCase v-for="voter in conflicts.data.value?.items" :key="voter.voter_id" :motion-id="id" :voter="voter" @settled="conflicts.refresh" />
    </LoadState>
  </section>
  <section class="card">
    <h2>共有人意见不一 <small>按共有人签字的书面意见登记</small></h2>
    <LoadState :data="disputes.data.value" :failed="disputes.failed.value" @again="disputes.refresh">
      <p v-if="!disputes.data.value?.length" class="soft">暂无。</p>
      <DisputeCase v-for="d in disputes.data.value" :key="d.dispute.id" v-bind="d" @settled="settled" />
    </LoadState>
    <ActionNote :done="isSettled">登记成功，待另一位同事核对这张票。</ActionNote>
  </section>
</template>
