<script lang="ts">
const lastCollectors = ['', ''] // the same two people go from estate to estate
</script>

<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { Refusal } from '../api/refusal'
import { receivedBy } from '../papers/receipts'
import ActionNote from '../parts/ActionNote.vue'
import type { Motion, Paper } from './poll'

// The line of the receipt log for the papers that were typed after the close.
const props = defineProps<{ motion: Motion; papers: Paper[] }>()
const emit = defineEmits<{ logged: [] }>()
const BATCH = 200
const { id, closes_at: closesAt } = props.motion
const collectors = reactive([...lastCollectors])
const place = ref(props.motion.ballot_box || props.motion.convener || props.motion.scope.label!)
const root = ref<HTMLFormElement>()
let line: { id: string; sheets: number } | undefined // a second try after an error uses it again

async function logLine(sheets: number): Promise<string> {
  if (line?.sheets !== sheets) {
    const received_at = receivedBy(closesAt, closesAt)
    const body = { way: 'box' as const, place: place.value, collectors, sheets, received_at }
    line = await want(api.POST('/api/v1/staff/motions/{id}/receipts', { params: { path: { id } }, body }))
    Object.assign(lastCollectors, collectors)
  }
  return line.id
}

const log = useAction(async () => {
  const voterIds = props.papers.map((paper) => paper.voter_id)
  const params = { path: { id, receipt_id: await logLine(voterIds.length) } }
  for (let from = 0; from < voterIds.length; from += BATCH) {
    const body = { voter_ids: voterIds.slice(from, from + BATCH) }
    const { items } = await want(api.POST('/api/v1/staff/motions/{id}/receipts/{receipt_id}/papers', { params, body }))
    const refused = items.find((item) => item.detail && item.code !== 'nothing_to_attach')
    if (refused) throw new Refusal(409, refused.code!, refused.detail!)
  }
  emit('logged')
})

defineExpose({ focus: () => root.value?.querySelector('input')?.focus() })
</script>

<template>
  <form ref="root" class="receipt" aria-label="收票登记" @submit.prevent="log.run">
    <p>
      <b>截止后录入的 {{ papers.length }} 张还没有计入。</b>录完后，由两名经手人确认是截止前收到的{{
        motion.allowed.includes('extend') ? '；延长的，不用登记' : ''
      }}。
    </p>
    <div class="fields">
      <label v-for="(name, i) in ['经手人一', '经手人二']" :key="name">
        {{ name }}<input v-model="collectors[i]" required maxlength="50" />
      </label>
      <label>收表地点<input v-model="place" required maxlength="200" /></label>
      <button :disabled="log.busy.value">确认是截止前收到的</button>
    </div>
    <ActionNote :refused="log.refused.value" />
  </form>
</template>

<style scoped>
.receipt {
  display: grid;
  gap: 6px;
  padding: 10px 20px 14px;
  background: var(--wait-soft);
}
.fields {
  display: flex;
  flex-wrap: wrap;
  align-items: flex-end;
  gap: 8px;
}
label {
  flex: 1 1 110px;
}
</style>
