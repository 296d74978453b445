<script setup lang="ts">
import { describeState } from '../papers/choices'
import { labelSheet } from '../papers/sheets'
import LineIcon from '../parts/LineIcon.vue'
import { dayAndTime } from '../words'
import LatelyEntered from './LatelyEntered.vue'
import type { Paper } from '../polls/poll'

// The papers that were entered, the latest first, without what they say.
// `warned` are the voters whose signer was doubted as the paper was typed.
const props = defineProps<{ papers: Paper[]; few: number; isVote: boolean; unit: string; warned: Set<string> }>()
defineEmits<{ correct: [voterId: string, sheet: number] }>()

function describe(paper: Paper): string {
  if (paper.state === 'replaced') return '按手机上的算'
  if (paper.state === 'conflict') return '两次的意见不同，待业主确认'
  if (paper.receipt_missing && !paper.late) return props.isVote ? '缺少收票登记，尚未计入' : '尚未计入'
  if (paper.check_missing && !paper.late) return '等同事核对'
  return paper.state === 'counted' ? '' : describeState(paper.state, paper)
}
</script>

<template>
  <LatelyEntered v-slot="{ paper }" :papers="papers" :few="few" :unit="unit">
    <td>
      <LineIcon v-if="paper.state === 'counted'" class="met-w" name="check" /><LineIcon v-else name="clock" />
      {{ labelSheet(paper) }}
      <span v-if="warned.has(paper.voter_id)" class="tag late">签字人待核实</span>
    </td>
    <td class="soft">{{ dayAndTime(paper.entered_at) }}</td>
    <td :class="paper.state === 'conflict' ? 'amber' : 'soft'">{{ describe(paper) }}</td>
    <td class="n">
      <button
        class="link"
        :aria-label="'改' + labelSheet({ ...paper, homes: paper.homes.slice(0, 1) })"
        @click="$emit('correct', paper.voter_id, paper.sheet)"
      >
        改
      </button>
    </td>
  </LatelyEntered>
</template>
