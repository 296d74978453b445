<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import VoucherForm from '../funds/VoucherForm.vue'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import DeedButton from '../parts/DeedButton.vue'
import FileField from '../parts/FileField.vue'
import FileLinks from '../parts/FileLinks.vue'
import FormButton from '../parts/FormButton.vue'
import { dateOf, fullDay, yuan } from '../words'

// What the office does about one settled balance: book it, or record the home's answer.
const props = defineProps<{ settlementId: string; party: Schema['StaffSettledPartyBody'] }>()
const emit = defineEmits<{ changed: [] }>()
const params = { path: { id: props.party.pledge_id } }
const pledge = ref<Schema['StaffPledgeBody']>()
const open = useAction(async () => (pledge.value = await want(api.GET('/api/v1/staff/pledges/{id}', { params }))))
const signedOn = ref(dateOf())
const scans = ref<File[]>([])
const isToPay = computed(() => props.party.balance_fen > 0 && !props.party.paused)

async function enterAnswer(answer: 'accept' | 'decline'): Promise<void> {
  const body = {
    settlement_id: props.settlementId,
    part_fen: props.party.part_fen,
    signed_on: signedOn.value,
    file_ids: await uploadFiles(scans.value),
  }
  if (answer === 'accept') await want(api.POST('/api/v1/staff/pledges/{id}/top-up', { params, body }))
  else await want(api.POST('/api/v1/staff/pledges/{id}/top-up/decline', { params, body }))
  emit('changed')
}
async function revoke(reason: string): Promise<void> {
  await want(api.POST('/api/v1/staff/pledges/{id}/top-up/revoke', { params, body: { reason } }))
  emit('changed')
}
</script>

<template>
  <span v-if="party.paused" class="soft">{{
    party.refund_due_fen ? `现在可退 ${yuan(party.refund_due_fen)} ` : ''
  }}</span>
  <span v-else-if="!party.balance_fen" class="tag done">已结清</span>
  <span v-else-if="-party.balance_fen > (party.refund_due_fen ?? 0) + (party.leaving_fen ?? 0)" class="soft">
    现在可退 {{ yuan(party.refund_due_fen ?? 0) }}
  </span>
  <span v-if="party.leaving_fen" class="tag wait">退还 {{ yuan(party.leaving_fen) }} 元待复核</span>
  <span v-if="party.reversing_fen" class="tag wait">冲销 {{ yuan(party.reversing_fen) }} 元待复核</span>
  <template v-if="party.accepted_on || party.declined_on">
    <span v-if="party.accepted_on" class="soft">{{ fullDay(party.accepted_on) }}同意 </span>
    <span v-if="party.declined_on" class="late">{{ fullDay(party.declined_on) }}不同意 </span>
    <FileLinks
      :paths="(party.file_ids ?? []).map((id) => `/api/v1/staff/pledges/${party.pledge_id}/top-up/files/${id}`)"
    />
    <DeedButton
      v-if="party.balance_fen > 0"
      class="link"
      words="撤销"
      :title="`撤销${party.declined_on ? '不同意' : '同意'}补缴的记录？`"
      reason="撤销原因，本户会看到"
      :run="revoke"
    >
      {{ party.label }}{{ party.declined_on ? '恢复为尚未答复' : '超过协议分摊额的部分不再算欠款' }}。
    </DeedButton>
  </template>
  <FormButton
    v-if="party.requested_fen"
    class="link"
    words="登记同意"
    :title="'登记同意补缴 ' + party.label"
    :run="() => enterAnswer('accept')"
    @open="scans = []"
  >
    <p class="w">请产权人在结算表的副本上写明“同意共承担 {{ yuan(party.part_fen) }} 元”，并签字。</p>
    <DateField v-model="signedOn" label="签字日期" required />
    <FileField v-model="scans" class="w" label="签字件（照片或者 PDF）" required />
  </FormButton>
  <FormButton
    v-if="party.requested_fen && !party.declined_on"
    class="link"
    words="登记不同意"
    :title="'登记不同意补缴 ' + party.label"
    :run="() => enterAnswer('decline')"
    @open="scans = []"
  >
    <p class="w">
      本户不同意多出 {{ yuan(party.requested_fen) }} 元，以后仍可同意。已绑定的产权人可在手机的“消息”里看到。
    </p>
    <DateField v-model="signedOn" label="答复日期" required />
    <FileField v-model="scans" class="w" label="书面答复（照片或者 PDF，选填）" />
  </FormButton>
  <RouterLink
    v-if="isToPay && party.property_id"
    :to="{ query: { ...$route.query, do: 'collect_balances', door: party.label } }"
  >
    登记补缴
  </RouterLink>
  <button v-else-if="isToPay || party.refund_due_fen" class="link" :disabled="open.busy.value" @click="open.run">
    {{ isToPay ? '登记补缴' : '登记退还' }}
  </button>
  <ActionNote :refused="open.refused.value" />
  <VoucherForm
    v-if="pledge"
    :pledge="pledge"
    :kind="isToPay ? 'receipts' : 'refunds'"
    @close="pledge = undefined"
    @stored="emit('changed')"
  />
</template>
