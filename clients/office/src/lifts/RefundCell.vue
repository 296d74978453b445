<script setup lang="ts">
import { computed } from 'vue'
import type { Pledge } from '../funds/purpose'
import { shortYuan } from '../funds/till'
import type { Row } from './homes'

// What goes back to a home, at the end of its row.
const props = defineProps<{ row: Row; pledges: Pledge[] }>()
defineEmits<{ refund: [pledge: Pledge] }>()
const own = computed(() => props.pledges.filter((pledge) => pledge.contributor.property_id === props.row.property_id))
const refundable = computed(() => own.value.find((pledge) => pledge.refund_due_fen))
/** The account may hold only a part of the claim for now. */
const deed = computed((): string => {
  const due = refundable.value?.refund_due_fen ?? 0
  return due < props.row.refund_claim_fen ? '先退 ' + shortYuan(due) : '退还'
})
const words = computed((): string => {
  const { asked_fen: asked, overpaid_fen: overpaid, refund_claim_fen: claim, part_fen: part } = props.row
  if (asked && overpaid && part === undefined) return '多交 ' + shortYuan(overpaid)
  const back = claim || refundable.value?.refund_due_fen
  return back ? '应退 ' + shortYuan(back) : ''
})
</script>

<template>
  {{ words }}
  <button v-if="refundable" class="link" :aria-label="`${deed}：${row.label}`" @click="$emit('refund', refundable)">
    {{ deed }}
  </button>
  <span v-else-if="own.some((pledge) => pledge.leaving_fen)" class="tag wait">退还待复核</span>
</template>

<style scoped>
.link {
  margin-left: 8px;
  font-weight: 600;
}
</style>
