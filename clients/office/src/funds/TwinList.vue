<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '../api/action'
import ActionNote from '../parts/ActionNote.vue'
import { CODES, fullDay, yuan } from '../words'
import { listUnanswered, type Twin } from './twins'

// The receipts that may be the same payment as a voucher or a bank's row, and the clerk's two answers.
const props = defineProps<{
  twins: Twin[]
  isBooked?: boolean // it can then only be reversed
  answer: (twins: Twin[], same: boolean) => Promise<void>
}>()
const unanswered = computed(() => listUnanswered(props.twins))
const act = useAction((twins: Twin[], same: boolean) => props.answer(twins, same))
</script>

<template>
  <div class="told twins" role="group" aria-label="可能重复">
    <b v-if="unanswered.length">
      {{ unanswered.some((twin) => twin.partial) ? '几笔加起来金额相同，' : '' }}可能与已登记的到账是同一笔，请对照单据
    </b>
    <p v-for="twin in twins" :key="twin.id">
      <span>
        {{ twin.other ? '已核实是另一笔，不同于：' : '' }}{{ twin.label }}，{{ fullDay(twin.received_on) }}，{{
          yuan(twin.amount_fen)
        }}
        元，凭证号 {{ twin.reference }}，{{ CODES.voucher_status[twin.status] }}
      </span>
      <button
        v-if="!isBooked"
        type="button"
        :class="{ link: twin.other }"
        :disabled="act.busy.value"
        @click="act.run([twin], true)"
      >
        {{ twin.other ? '改为同一笔' : '是同一笔，不再记' }}
      </button>
    </p>
    <p v-if="unanswered.length">
      <span>{{ isBooked ? '确属重复的，请退回待复核的那一笔，或者在收支明细中冲销。' : '' }}</span>
      <button type="button" :disabled="act.busy.value" @click="act.run(unanswered, false)">是另一笔，都要记</button>
    </p>
    <ActionNote :refused="act.refused.value" />
  </div>
</template>

<style scoped>
.twins {
  display: grid;
  gap: 6px;
  white-space: normal;
}
.twins > p {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: 4px 12px;
}
button {
  flex: none;
  margin-left: auto;
}
</style>
