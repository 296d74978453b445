<script setup lang="ts">
import { api, want } from '../api/client'
import DeclineNote from '../funds/DeclineNote.vue'
import { shortYuan } from '../funds/till'
import DeedButton from '../parts/DeedButton.vue'
import type { Row } from './homes'
import type { Plan } from './terms'

// Notes what an owner told the clerk about her share, or takes the note back. A yes is a pledge of the share.
const props = defineProps<{ row: Row; plan: Plan }>()
const emit = defineEmits<{ stored: [] }>()

async function noteYes(): Promise<void> {
  const body = {
    purpose: { type: 'lift', id: props.plan.id! },
    plan_version: props.plan.version,
    contributor: { type: 'household', property_id: props.row.property_id },
    source: 'cash',
    amount_fen: props.row.bill,
  } as const
  await want(api.POST('/api/v1/staff/pledges', { body }))
  emit('stored')
}

async function takeBackYes(): Promise<void> {
  const path = { id: props.row.noted_pledge_id! }
  await want(api.POST('/api/v1/staff/pledges/{id}/withdraw', { params: { path } }))
  emit('stored')
}
</script>

<template>
  <DeedButton v-if="row.noted_pledge_id" class="link" words="撤回代记" title="撤回代记的“愿意”？" :run="takeBackYes">
    {{ row.label }}答应的出资撤回，恢复为没回答。已绑定的业主可在手机的“消息”里看到。
  </DeedButton>
  <template v-else-if="row.may_note_decline">
    <DeedButton
      v-if="!row.decline_noted_staff"
      class="link"
      words="代记愿意"
      :title="`${row.label}说愿意出 ${shortYuan(row.bill)} 元？`"
      :run="noteYes"
    >
      以您的名义记为本户答应出资，不算投票、签字。已绑定的业主可在手机的“消息”里看到。业主自己答复的，以本人的为准。
    </DeedButton>
    <DeclineNote
      class="link"
      :home="row"
      :subject="{ lift_plan_id: plan.id!, plan_version: plan.version! }"
      refusal="不愿意"
      :is-noted="!!row.decline_noted_staff"
      @stored="emit('stored')"
    />
  </template>
</template>
