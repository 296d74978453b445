<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { fullDayAndTime } from '../words'
import AttachDialog from './AttachDialog.vue'
import ReceiptExtras from './ReceiptExtras.vue'
import { receivedBy } from './receipts'

// Opening the ballot box after the deadline: one line of the receipt log, then the papers that were entered without it.
const props = defineProps<{ motion: Schema['StaffMotionBody']; papersWait: boolean; unlogged?: number }>()
const emit = defineEmits<{ close: []; logged: [receiptId: string] }>()
const { id, closes_at, ballot_box } = props.motion
const form = reactive({
  closedAt: closes_at,
  place: ballot_box,
  witnesses: ['', ''],
  sheets: '',
  isEntered: false,
  reason: '',
})
const receivedAt = computed(() => receivedBy(form.closedAt, closes_at))
const tooLate = computed(() => Date.parse(receivedAt.value) >= Date.parse(closes_at))
const logged = ref(false)

async function log() {
  const { place, witnesses: collectors, sheets } = form
  const extras = { already_entered: form.isEntered, reason: form.reason }
  const body = {
    way: 'box' as const,
    place,
    collectors,
    sheets: Number(sheets),
    received_at: receivedAt.value,
    ...extras,
  }
  emit('logged', (await want(api.POST('/api/v1/staff/motions/{id}/receipts', { params: { path: { id } }, body }))).id)
  logged.value = props.papersWait
}
</script>

<template>
  <AttachDialog v-if="logged" :motion="motion" @close="$emit('close')" />
  <FormDialog v-else title="开箱登记" deed="登记" :stays="papersWait" :run="log" @close="$emit('close')">
    <p class="w">投票已于 {{ fullDayAndTime(closes_at) }} 截止。此后录入的票，凭这条登记证明系按时交回，才能计入。</p>
    <label>票箱地点<input v-model="form.place" required maxlength="200" /></label>
    <label>清点张数<input v-model="form.sheets" type="number" min="1" required /></label>
    <label v-for="(name, i) in ['封箱见证人一', '封箱见证人二']" :key="name"
      >{{ name }}<input v-model="form.witnesses[i]" required maxlength="50"
    /></label>
    <DateField
      v-model="form.closedAt"
      class="w"
      label="封箱时间（停止投入的时间，不是开箱时间）"
      time
      :error="tooLate ? '晚于截止时间，无法证明箱内的票系按时交回，不能登记。' : undefined"
    />
    <ReceiptExtras
      v-model:is-entered="form.isEntered"
      v-model:reason="form.reason"
      :motion="motion"
      :unlogged="unlogged ?? 0"
    />
    <label class="w attest"><input type="checkbox" required />两名见证人确认：封箱后没有再投入或补收表决票</label>
    <p class="w hint">截止后才交来的票不计入张数，请按无效票（逾期）录入。本登记将列入结果公告。</p>
  </FormDialog>
</template>

<style scoped>
.attest {
  font-size: 14px;
  color: var(--ink);
}
.attest input {
  display: inline;
  width: auto;
  margin: 0 6px 0 0;
}
</style>
