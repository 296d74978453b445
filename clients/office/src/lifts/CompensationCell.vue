<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import ExpenseForm from '../funds/ExpenseForm.vue'
import { shortYuan } from '../funds/till'
import DeedButton from '../parts/DeedButton.vue'
import FileLinks from '../parts/FileLinks.vue'
import { CODES, fullDay } from '../words'
import CompensationForm from './CompensationForm.vue'
import type { Home } from './homes'
import { scanPath } from './signatures'
import type { Page } from './terms'

// What a plan offers a home, what the home answered, and whether the sum is paid out.
const props = defineProps<{ home: Home; page: Page }>()
const emit = defineEmits<{ changed: [] }>()
const TAGS = { accepted: 'done', refused: 'wait', unanswered: 'none' }
const LOST_VERDICTS = ['not_passed', 'annulled', 'replaced']
const offer = computed(() => props.home.compensation!)
const planId = computed(() => props.page.plan.id!)
const purpose = computed(() => ({ type: 'lift', id: planId.value }) as const)
const source = computed((): string => {
  const { answered_on: day, on_paper: isOnPaper } = offer.value
  return day ? fullDay(day) + (isOnPaper ? '签的协议' : '本人在手机上答复') : ''
})
const scans = computed(() => offer.value.scan_file_ids?.map((id) => scanPath(planId.value, offer.value.paper_id!, id)))
const unpaid = computed(() => offer.value.amount_fen - offer.value.paid_fen)
const isRunning = computed((): boolean => {
  const { plan, agreement } = props.page
  return plan.status === 'open' && !agreement.other_in_force && !LOST_VERDICTS.includes(agreement.verdict)
})
const mayEnter = computed(() => isRunning.value && (!offer.value.closed || offer.value.answer === 'unanswered'))
const isEntering = ref(false)

const payable = ref<Record<string, number>>() // set while the expense is being entered
const openExpense = useAction(async () => {
  const query = { purpose_type: 'lift', purpose_id: planId.value, page_size: 1 } as const
  payable.value = (await want(api.GET('/api/v1/staff/ledger', { params: { query } }))).payable ?? {}
})

async function takeBack(): Promise<void> {
  const params = { path: { id: planId.value, property_id: props.home.property_id } }
  const body = { take_back_id: offer.value.paper_id }
  await want(api.PUT('/api/v1/staff/lift-plans/{id}/compensation/{property_id}', { params, body }))
  emit('changed')
}
</script>

<template>
  <div class="compensation">
    <span>
      补偿 <b>{{ shortYuan(offer.amount_fen) }}</b>
    </span>
    <span class="tag" :class="TAGS[offer.answer]">{{ CODES.compensation_answer[offer.answer] }}</span>
    <span v-if="offer.denied" class="tag wait">业主否认，待核实</span>
    <small v-if="source" class="soft">{{ source }}</small>
    <small v-if="offer.paid_fen">已付 {{ shortYuan(offer.paid_fen) }}</small>
    <FileLinks :paths="scans ?? []" words="扫描件" />
    <DeedButton v-if="offer.paper_id" class="link" words="撤回登记" title="撤回录错的补偿协议？" :run="takeBack">
      {{ home.label }}的这份协议不再算数，恢复为此前的答复。已绑定的业主可在“消息”里看到。
    </DeedButton>
    <button v-if="mayEnter" type="button" class="link" @click="isEntering = true">补偿协议</button>
    <button v-if="!offer.closed && page.money.held_fen > 0" type="button" class="link" @click="openExpense.run()">
      登记已付
    </button>
    <span v-if="openExpense.refused.value" class="late" role="alert">{{ openExpense.refused.value.message }}</span>
    <CompensationForm
      v-if="isEntering"
      :home="home"
      :plan="page.plan"
      @close="isEntering = false"
      @changed="emit('changed')"
    />
    <ExpenseForm
      v-if="payable"
      :purpose="purpose"
      :payable="payable"
      :compensated="{ id: home.property_id, label: home.label, fen: unpaid }"
      @close="payable = undefined"
      @stored="emit('changed')"
    />
  </div>
</template>

<style scoped>
.compensation {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 2px 10px;
  white-space: normal;
}
.compensation > .tag {
  margin: 0;
}
.compensation > :deep(.link),
.compensation > span > :deep(.link) {
  font-size: 13px;
}
</style>
