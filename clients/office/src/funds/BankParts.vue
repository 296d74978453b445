<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { Refusal } from '../api/refusal'
import ActionNote from '../parts/ActionNote.vue'
import FormDialog from '../parts/FormDialog.vue'
import YuanField from '../parts/YuanField.vue'
import { yuan } from '../words'
import { describeCandidate, nameCandidate, type BankRow, type Candidate, type Part } from './bank'

// Finds the homes that a transfer is for, and divides it among them.
const props = defineProps<{ row: BankRow; chosen?: Part[] }>()
const emit = defineEmits<{ close: []; divided: [parts: Part[]] }>()
const parts = ref<Part[]>(
  props.chosen?.map((part) => ({ ...part })) ?? props.row.proposed_parts.map((to) => ({ to, amount_fen: to.left_fen })),
)
const rest = computed(() => parts.value.reduce((fen, part) => fen - (part.amount_fen || 0), props.row.open_fen))
const balance = computed(() => {
  if (!rest.value) return '正好分完'
  return rest.value > 0 ? `还有 ${yuan(rest.value)} 元没有分` : `多分了 ${yuan(-rest.value)} 元`
})

const words = ref('')
const found = shallowRef<{ items: Candidate[]; total: number }>()
const offered = computed(() =>
  (found.value?.items ?? props.row.candidates).filter((c) => !parts.value.some((p) => p.to.pledge_id === c.pledge_id)),
)
const search = useAction(async () => {
  const query = { q: words.value, page_size: 20 }
  found.value = await want(api.GET('/api/v1/staff/bank-candidates', { params: { query } }))
})

function add(to: Candidate): void {
  parts.value.push({ to, amount_fen: Math.max(Math.min(to.left_fen, rest.value), 0) })
}

async function finish(): Promise<void> {
  if (parts.value.some((part) => !part.amount_fen)) throw new Refusal(422, '', '每户的金额都要大于 0，不分的请移除')
  if (rest.value) throw new Refusal(422, '', `各户合计须等于 ${yuan(props.row.open_fen)} 元`)
  emit('divided', parts.value)
}
</script>

<template>
  <FormDialog
    :title="`第 ${row.row} 行的 ${yuan(row.open_fen)} 元记给谁`"
    deed="确定"
    :run="finish"
    @close="emit('close')"
  >
    <p class="w soft">{{ [row.payer, row.words].filter(Boolean).join('：') }}</p>
    <div v-for="(part, i) in parts" :key="part.to.pledge_id" class="w">
      <div class="field-row">
        <YuanField v-model="part.amount_fen" :label="nameCandidate(part.to)" required />
        <button type="button" @click="parts.splice(i, 1)">移除</button>
      </div>
      <small v-if="part.amount_fen > part.to.left_fen" class="late"
        >比这户还差的多 {{ yuan(part.amount_fen - part.to.left_fen) }} 元</small
      >
    </div>
    <p class="w" :class="{ late: rest }" role="status">{{ balance }}</p>
    <div class="w field-row">
      <label
        >按小区、房号或汇款码查找<input
          v-model="words"
          maxlength="100"
          placeholder="如 2栋1单元301"
          @keydown.enter.prevent="search.run()"
      /></label>
      <button type="button" :disabled="search.busy.value" @click="search.run()">查找</button>
    </div>
    <ActionNote class="w" :refused="search.refused.value" />
    <div v-if="offered.length" class="w offered">
      <p v-for="c in offered" :key="c.pledge_id">
        <button type="button" class="link" @click="add(c)">加入 {{ describeCandidate(c) }}</button>
      </p>
    </div>
    <p v-if="found && !found.total" class="w hint">
      没有找到。只能记给筹资中的住户、电梯的出资户，或者尚未交齐的出资。
    </p>
    <p v-else-if="found && found.total > found.items.length" class="w hint">
      共 {{ found.total }} 项，这里是前 {{ found.items.length }} 项，请写上小区全名和房号。
    </p>
  </FormDialog>
</template>

<style scoped>
.field-row {
  display: flex;
  gap: 12px;
  align-items: end;
}
.field-row label {
  flex: 1;
}
.offered {
  max-height: 180px;
  overflow-y: auto;
}
.offered button {
  white-space: normal;
  text-align: left;
}
</style>
