<script setup lang="ts">
import { computed } from 'vue'
import { api, want } from '../api/client'
import DeedButton from '../parts/DeedButton.vue'
import FileLinks from '../parts/FileLinks.vue'
import { CODES, fullDay, yuan } from '../words'
import type { CheckRow } from './checks'
import { shortYuan } from './till'
import TwinList from './TwinList.vue'
import { answerTwins, type Twin } from './twins'

// One line of VoucherChecks, and beneath it what else its second reader must see.
const props = defineProps<{
  row: CheckRow
  hasTicks: boolean
  isNarrow?: boolean
  namesPurpose?: boolean
  showsPaper?: boolean // in a narrow list, also of a usual payment
  isCorrectable?: boolean
  isBeingReversed?: boolean
}>()
const emit = defineEmits<{ changed: []; correct: [] }>()
const isTicked = defineModel<boolean>({ required: true })
const LOOKS: Record<string, string> = { entered: 'wait', booked: 'done' }
const paper = computed(() => props.row.paper)
const name = computed((): string => `${props.row.who} ${paper.value.reference}`)
const isWaiting = computed((): boolean => paper.value.status === 'entered')
const warnings = computed(() => (isWaiting.value ? (props.row.voucher?.warnings ?? []) : []))
const excess = computed(() => warnings.value.find((warning) => warning.code === 'above_open')?.amount_fen)
const otherWarnings = computed(() =>
  warnings.value.filter((w) => !['above_open', 'possible_duplicate'].includes(w.code)),
)
const twins = computed((): Twin[] => (isWaiting.value ? (props.row.voucher?.twins ?? []) : []))
const hasPaperLine = computed((): boolean => !!props.isNarrow && (props.showsPaper || !props.row.isUsual))
// Beside a refund or a reversal, the share would be taken for what goes back.
const asked = computed(() => (props.row.voucher?.kind === 'receipt' ? props.row.voucher.asked_fen : undefined))
const hasPaidBefore = computed((): boolean => (asked.value ?? 0) + (excess.value ?? 0) > paper.value.amount_fen)
const sum = computed(() => (props.isNarrow ? shortYuan : yuan))
const rejectWord = computed((): string => (paper.value.may_check ? '退回' : '撤回'))

async function decide(verb: 'reject' | 'reverse', reason: string): Promise<void> {
  const params = { path: { id: paper.value.id } }
  await want(api.POST(`/api/v1/staff/${props.row.of}/{id}/${verb}`, { params, body: { reason } }))
  emit('changed')
}

async function answer(answered: Twin[], same: boolean): Promise<void> {
  await answerTwins({ receipt_id: paper.value.id }, answered, same)
  emit('changed')
}
</script>

<template>
  <tbody :class="{ doubted: row.isDoubted }">
    <tr>
      <td v-if="hasTicks" class="tick">
        <input
          v-if="paper.may_check"
          v-model="isTicked"
          type="checkbox"
          :disabled="!row.isTickable"
          :aria-label="'入账 ' + name"
        />
      </td>
      <td v-if="isNarrow">{{ row.who }}</td>
      <template v-else>
        <td>
          {{ row.who }} {{ row.voucher?.payer?.names }}<small>{{ row.what }}</small>
          <small v-if="!namesPurpose">{{ paper.note }}</small>
        </td>
        <td v-if="namesPurpose">
          <RouterLink :to="row.link">{{ row.purpose }}</RouterLink><small>{{ paper.note }}</small>
        </td>
        <td>
          {{ paper.reference }}<small><FileLinks :paths="row.files" words="查看单据" /></small>
        </td>
        <td>
          {{ fullDay(paper.received_on) }}<small>{{ paper.entered_staff.name }}</small>
        </td>
      </template>
      <td class="n soft">{{ asked === undefined ? '' : sum(asked) }}</td>
      <td class="n" :class="{ open: isWaiting }">{{ sum(paper.amount_fen) }}</td>
      <td class="state">
        <span v-if="excess" class="amber"
          >多 {{ shortYuan(excess) }} 元{{ hasPaidBefore ? '（连同已交的）' : '' }}</span
        >
        <span v-else-if="isNarrow && paper.may_check" class="soft enterer">{{ paper.entered_staff.name }}登记</span>
        <span v-else-if="isBeingReversed" class="tag wait">冲销中</span>
        <span v-else class="tag" :class="LOOKS[paper.status] ?? 'none'">{{ CODES.voucher_status[paper.status] }}</span>
      </td>
      <td class="n actions">
        <button v-if="isCorrectable" class="link" :aria-label="'改 ' + name" @click="emit('correct')">改</button>
        <DeedButton
          v-if="isWaiting"
          class="link"
          :words="rejectWord"
          :title="rejectWord + '这一笔？'"
          :reason="rejectWord + '原因'"
          :run="(reason) => decide('reject', reason)"
        >
          {{ name }}，{{ yuan(paper.amount_fen) }} 元。这一笔不入账，可以重新登记。
        </DeedButton>
        <DeedButton
          v-else-if="paper.status === 'booked' && !isBeingReversed"
          class="link"
          words="冲销"
          title="冲销这一笔？"
          reason="冲销原因"
          :run="(reason) => decide('reverse', reason)"
        >
          {{ name }}，{{ yuan(paper.amount_fen) }} 元。另记一笔相反的，由另一个人核对后入账。
        </DeedButton>
      </td>
    </tr>
    <tr v-if="hasPaperLine || otherWarnings.length || twins.length" class="beneath">
      <td :colspan="(isNarrow ? 5 : 7 + Number(namesPurpose)) + Number(hasTicks)">
        <small v-if="hasPaperLine">
          {{ [row.what, fullDay(paper.received_on), paper.reference, paper.note].filter(Boolean).join('，') }}
          <FileLinks :paths="row.files" words="查看单据" />
        </small>
        <p v-for="warning in otherWarnings" :key="warning.code" class="amber">{{ warning.message }}</p>
        <TwinList v-if="twins.length" :twins="twins" :answer="answer" />
      </td>
    </tr>
  </tbody>
</template>

<style scoped>
tbody {
  border-top: 1px solid var(--line);
}
.doubted {
  background: var(--wait-soft);
}
td {
  padding: 4px 0 4px 10px;
  vertical-align: baseline;
}
td:first-child {
  padding-left: 20px;
}
td:last-child {
  padding-right: 20px;
}
.tick {
  width: 36px;
}
input {
  width: 16px;
  height: 16px;
  margin: 0;
  vertical-align: -3px;
  accent-color: var(--brand);
}
small {
  display: block;
  color: var(--ink-2);
  font-size: 13px;
}
.open {
  font-weight: 600;
}
.state .tag {
  margin: 0;
}
.enterer {
  font-size: 13px;
}
.actions > :deep(.link + .link) {
  margin-left: 10px;
}
.beneath td {
  padding-top: 0;
}
.beneath .twins {
  padding: 4px 0;
  background: none;
}
</style>
