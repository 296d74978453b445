<script setup lang="ts">
import { reactive } from 'vue'
import type { BoardItem } from '../board/board'
import { daysAhead } from '../motions/draft'
import DateField from '../parts/DateField.vue'
import { EXTENSION_REASON } from '../polls/poll'
import BatchDialog from './BatchDialog.vue'
import { newPollBatch, POLL_ACTIONS, type PollAction } from './polls'
import PrintBatch from './PrintBatch.vue'

// One act on the willingness polls of several estates, with one reason for all.
const props = defineProps<{ action: PollAction; estates: BoardItem[] }>()
const polls = props.estates.map((row) => row.poll!)
const { words } = POLL_ACTIONS[props.action]

function proposeReason(): string {
  if (props.action === 'withdraw') return '公告内容有误，更正后重新征询'
  if (props.action === 'resume') return '服务曾经中断，现已恢复，按原定时间继续'
  if (polls.every((poll) => poll.actions.includes('resume'))) return '服务曾经中断，延长征询时间'
  return polls.every((poll) => poll.lacking_heads) ? EXTENSION_REASON : '方便更多住户参与，延长征询时间'
}

const EXTENSION_DAYS = 7
const lastClose = new Date(Math.max(Date.now(), ...polls.map((poll) => Date.parse(poll.closes_at))))
const form = reactive({ reason: proposeReason(), until: daysAhead(EXTENSION_DAYS, '18:00', lastClose) })
const batch = newPollBatch(props.action, form)
const now = new Date().toISOString()

const EFFECTS: Partial<Record<PollAction, string>> = {
  extend: '已参与的仍然有效，其余住户可以接着答。',
  withdraw: '撤回后不能恢复，可以重新发起。已经有人参与的不会撤回。',
  resume: '截止时间不变。要补回中断的时间，请改用“延长”。',
}
const DONE_HINTS: Partial<Record<PollAction, string>> = {
  extend: '请张贴新的公告。',
  close: '下一步是公示结果。',
  withdraw: '已张贴的公告请揭下，已打印的征询表作废。',
}
</script>

<template>
  <BatchDialog
    :title="words"
    :deed="words"
    :at-once="action !== 'close'"
    :hint="action === 'close' ? '请先录完征询表：出结果后不能更改。' : ''"
    :done-hint="DONE_HINTS[action]"
    :estates="estates"
    :batch="batch"
  >
    <template v-if="EFFECTS[action]" #default>
      <p class="w">{{ estates.map(({ name }) => name).join('、') }}</p>
      <DateField v-if="action === 'extend'" v-model="form.until" class="w" label="延长到" time required :min="now" />
      <label class="w"
        >原因（向居民公布）<input v-model="form.reason" required pattern=".*\S.*" maxlength="200"
      /></label>
      <p class="w soft">{{ EFFECTS[action] }}</p>
    </template>
    <template #after="{ done }">
      <PrintBatch v-if="action === 'extend'" paper="notices" :estates="done" />
    </template>
  </BatchDialog>
</template>
