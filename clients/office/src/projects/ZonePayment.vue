<script setup lang="ts">
import { computed } from 'vue'
import { want } from '../api/client'
import FormButton from '../parts/FormButton.vue'
import { CODES, fullDay, yuan } from '../words'
import { useProjectEdit } from './edit'
import { toBasisPoints, toParams, type Project } from './writes'

// The line of a project's zone: the budget that it shares, and the one share paid (支付进度) of that, with its form.
const props = defineProps<{ project: Project }>()
const payment = computed(() => props.project.zone_payment)
const edit = useProjectEdit(
  () => props.project,
  ({ zone_payment: payment }) => ({ percent: payment?.given ? payment.paid_bp! / 100 : ('' as const) }),
)
const { form } = edit

async function store(): Promise<void> {
  const body = { paid_bp: toBasisPoints(form.percent) ?? null }
  await want(edit.PUT('/api/v1/staff/projects/{id}/zone-payment', { params: toParams(props.project), body }))
}
</script>

<template>
  <section class="line" aria-label="片区">
    <span class="soft">片区</span>
    <p>
      {{ project.zone }}，{{ project.zone_projects }} 个小区。
      <template v-if="payment">
        共用总投资 {{ yuan(project.zone_budget!.total_fen) }} 元，没有分到各小区。
        <span v-for="(fen, source) in project.zone_budget!.money_fen" :key="source" class="soft">
          {{ CODES.invested_source[source] }} {{ yuan(fen) }} 元；
        </span>
        <template v-if="payment.paid_bp === null">
          支付进度<b class="late">未填</b>：各小区的付款进度不同或者未填，月报还没有计入这笔投资。
        </template>
        <template v-else
          >支付进度 {{ payment.paid_bp / 100 }}%{{ payment.given ? '' : '（按各小区的付款进度）' }}。</template
        >
        <span v-if="payment.stale" class="late">
          这是{{ payment.given_on ? fullDay(payment.given_on) : '以前' }}的数，此后各小区的付款进度有变动，请重新填写。
        </span>
      </template>
    </p>
    <FormButton
      v-if="payment?.may_set"
      class="link"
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
    <span v-else-if="payment?.paid_bp === null || payment?.stale" class="soft">由街道填写</span>
  </section>
</template>
