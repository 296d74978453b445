<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import { awaitsReceipt, describeReceipt, findPileReceipt } from './receipts'
import { labelSheet } from './sheets'

// Attaches papers that were entered after the close to one line of the receipt log.
const props = defineProps<{ motion: Schema['StaffMotionBody'] }>()
const emit = defineEmits<{ close: [] }>()
const BATCH = 200
const { id, closes_at } = props.motion
const receiptId = ref('')
const ticked = ref<number[]>([]) // by their place in the list, as a voter may have several
const refusals = ref<Record<string, string>>({}) // by voter

const { data, failed, refresh } = useQuery(async () => {
  const params = { path: { id } }
  const [log, entries] = await Promise.all([
    want(api.GET('/api/v1/staff/motions/{id}/receipts', { params })),
    want(api.GET('/api/v1/staff/motions/{id}/entries', { params })),
  ])
  const papers = entries.items.filter(awaitsReceipt)
  receiptId.value = findPileReceipt(log.items, closes_at)?.id ?? ''
  ticked.value = papers.map((_, i) => i)
  return { lines: log.items.filter((line) => line.room), papers }
})
const room = computed(() => data.value?.lines.find((line) => line.id === receiptId.value)?.room ?? 0)

const attach = useAction(async () => {
  const params = { path: { id, receipt_id: receiptId.value } }
  refusals.value = {}
  for (let from = 0; from < ticked.value.length; from += BATCH) {
    const body = { voter_ids: ticked.value.slice(from, from + BATCH).map((i) => data.value!.papers[i]!.voter_id) }
    const { items } = await want(api.POST('/api/v1/staff/motions/{id}/receipts/{receipt_id}/papers', { params, body }))
    for (const { voter_id, code, detail } of items)
      if (detail && code !== 'nothing_to_attach') refusals.value[voter_id] = detail
  }
  if (!Object.keys(refusals.value).length) return emit('close')
  await refresh()
  ticked.value = []
})
</script>

<template>
  <ModalDialog title="对应收票登记" @close="$emit('close')">
    <LoadState :data="data" :failed="failed" @again="refresh">
      <form class="form" @submit.prevent="attach.run">
        <p class="w">下列票已录入，但缺少收票登记。请只勾选属于这一批的票，无须重新录入或重新核对。</p>
        <label class="w"
          >收票登记<select v-model="receiptId" required>
            <option v-for="line in data!.lines" :key="line.id" :value="line.id">
              {{ describeReceipt(line) }}（尚余 {{ line.room }} 张）
            </option>
          </select></label
        >
        <div class="w papers">
          <label v-for="(paper, i) in data!.papers" :key="i">
            <input v-model="ticked" type="checkbox" :value="i" />{{ labelSheet(paper) }}
            <span v-if="refusals[paper.voter_id]" class="late" role="alert">{{ refusals[paper.voter_id] }}</span>
          </label>
        </div>
        <p v-if="receiptId && ticked.length > room" class="w told" role="alert">
          这条登记只余 {{ room }} 张。请重新清点；张数登记有误的，作废后重新登记。
        </p>
        <ActionNote class="w" :refused="attach.refused.value" />
        <p class="w ends">
          <button type="button" @click="ticked = []">全不选</button>
          <button type="button" @click="$emit('close')">返回</button>
          <button class="go" :disabled="!ticked.length || ticked.length > room || attach.busy.value">
            对应这 {{ ticked.length }} 张
          </button>
        </p>
      </form>
    </LoadState>
  </ModalDialog>
</template>

<style scoped>
.papers {
  display: grid;
  grid-template-columns: repeat(3, 1fr);
  gap: 6px;
  max-height: 240px;
  overflow-y: auto;
}
.papers input {
  display: inline;
  width: auto;
  margin: 0 6px 0 3px;
}
</style>
