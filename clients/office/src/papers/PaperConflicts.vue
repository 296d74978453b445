<script setup lang="ts">
import { computed, ref } from 'vue'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import type { Motion } from '../polls/poll'
import ConflictCase from './ConflictCase.vue'
import DisputeCase from './DisputeCase.vue'
import SheetsCase from './SheetsCase.vue'

const props = defineProps<{ motion: Motion }>()
const emit = defineEmits<{ changed: [] }>()
const { id } = props.motion
const path = { id }
const query = { status: 'conflict' as const }
const conflicts = useQuery(() => want(allPages.GET('/api/v1/staff/motions/{id}/voters', { params: { path, query } })))
const disputes = useQuery(async () => {
  const { items } = await want(api.GET('/api/v1/staff/motions/{id}/disputes', { params: { path } }))
  return items.filter((d) => d.status === 'open')
})
const withPhone = computed(() => conflicts.data.value?.items.filter((voter) => !voter.sheets_differ))
const betweenSheets = computed(() => conflicts.data.value?.items.filter((voter) => voter.sheets_differ))
const isSettled = ref(false)
async function refresh() {
  emit('changed')
  await Promise.all([conflicts.refresh(), disputes.refresh()])
}
async function settled() {
  isSettled.value = true
  await refresh()
}
</script>

<template>
  <section v-if="betweenSheets?.length" class="card">
    <h2>同一户的几张纸质票不一致 <small>确认以后才能出结果</small></h2>
    <SheetsCase v-for="voter in betweenSheets" :key="voter.voter_id" :motion-id="id" :voter="voter" @settled="refresh" />
  </section>
  <section class="card">
    <h2>纸质票与手机票不一致 <small>业主可在手机上确认，或在两名见证人面前确认；确认前以手机票为准</small></h2>
    <LoadState :data="conflicts.data.value" :failed="conflicts.failed.value" @again="conflicts.refresh">
      <p v-if="!withPhone?.length" class="soft">暂无。</p>
      <ConflictCase v-for="voter in withPhone" :key="voter.voter_id" :motion-id="id" :voter="voter" @settled="refresh" />
    </LoadState>
  </section>
  <section class="card">
    <h2>共有人意见不一 <small>按共有人签字的书面意见登记</small></h2>
    <LoadState :data="disputes.data.value" :failed="disputes.failed.value" @again="disputes.refresh">
      <p v-if="!disputes.data.value?.length" class="soft">暂无。</p>
      <DisputeCase v-for="d in disputes.data.value" :key="d.id" :dispute="d" :asked="{ ...motion, motion_id: id }" @settled="settled" />
    </LoadState>
    <ActionNote :done="isSettled">登记成功，待另一位同事核对这张票。</ActionNote>
  </section>
</template>
