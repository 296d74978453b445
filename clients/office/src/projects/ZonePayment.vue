<script setup lang="ts">
import { want, type Schema } from '../api/client'
import FormButton from '../parts/FormButton.vue'
import { fullDay, yuan } from '../words'
import { useProjectEdit } from './edit'
import { toBasisPoints } from './writes'

// The one share paid (支付进度) of the budget that a zone shares, and its form.
const props = defineProps<{ project: Schema['StaffProjectBody']; payment: Schema['StaffZonePayment'] }>()
const emit = defineEmits<{ changed: [] }>()
const edit = useProjectEdit(
  () => props.project,
  ({ zone_payment: payment }) => ({ percent: payment?.given ? payment.paid_bp! / 100 : ('' as const) }),
)
const { form } = edit

async function store(): Promise<void> {
  const body = { paid_bp: toBasisPoints(form.percent) ?? null }
  const params = { path: { id: props.project.id } }
  await want(edit.PUT('/api/v1/staff/projects/{id}/zone-payment', { params, body }))
  emit('changed')
}
</script>

<template>
  <p v-if="payment.paid_bp === null">
    支付进度<b class="late">未填</b>：各小区的付款进度不同或者未填，月报还没有计入这笔投资。
  </p>
  <p v-else>
    支付进度 {{ payment.paid_bp / 100 }}%<span v-if="!payment.given" class="soft">（按各小区的付款进度）</span>
  </p>
  <p v-if="payment.stale" class="late">
    这是{{ payment.given_on ? fullDay(payment.given_on) : '以前' }}的数，此后各小区的付款进度有变动，请重新填写。
  </p>
  <p v-if="payment.may_set" class="ends">
    <FormButton
      words="填写支付进度"
      :title="`${project.zone}的支付进度`"
      opens-on="zone_paid"
      :edit="edit"
      :run="store"
    >
      <p class="w">{{ project.zone_projects }} 个小区共用投资 {{ yuan(project.zone_budget!.total_fen) }} 元。</p>
      <label>
        整个片区已支付（%）
        <input v-model.number="form.percent" type="number" min="0" max="100" step="0.01" :required="!payment.given" />
      </label>
      <p class="w soft">
        月报的完成投资按这个比例计算。{{ payment.given ? '清空后，改按各小区一致的付款进度。' : '' }}
      </p>
    </FormButton>
  </p>
  <p v-else-if="payment.paid_bp === null || payment.stale" class="soft">由街道填写。</p>
</template>
