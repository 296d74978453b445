<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import ActionNote from '../parts/ActionNote.vue'
import DeedButton from '../parts/DeedButton.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import { onAskedForm } from '../way/errand'
import { CODES, fullDay, yuan } from '../words'
import BalanceActions from './BalanceActions.vue'
import SettlementForm from './SettlementForm.vue'
import SettlementTable from './SettlementTable.vue'

// How a lift's money ends: a withdrawal or a settlement that waits for its second person, and the open balances.
const props = defineProps<{ planId: string; name: string }>()
const emit = defineEmits<{ changed: [] }>()
const params = { path: { id: props.planId } }
const {
  data: account,
  failed,
  refresh,
} = useQuery(() => want(api.GET('/api/v1/staff/lift-plans/{id}/settlements', { params })))
defineExpose({ refresh })
const proposed = computed(() => account.value?.items.find((s) => s.status === 'proposed'))
const whyOutdated = computed(() => {
  const because = account.value?.current?.outdated_because
  const causes: Record<string, string | undefined> = {
    ...CODES.outdated_because,
    lift_ended: account.value?.ended_words,
  }
  return because && causes[because]
})
const isComputing = ref(false)
const usualReason = ref('')
onAskedForm(['settle', 'settle_again'], (code) => {
  usualReason.value = code === 'settle' ? '竣工结算' : ''
  isComputing.value = true
})
const form = ref<InstanceType<typeof SettlementForm>>()
watch(form, (opened) => opened?.$el.scrollIntoView({ block: 'nearest' }))
const isOwn = (staff?: { id: string }): boolean => staff?.id === session.member?.id

const at = (id: string) => ({ params: { path: { id: props.planId, settlement_id: id } } })
async function send(request: Parameters<typeof want>[0]): Promise<void> {
  await want(request)
  await changed()
}
async function changed(): Promise<void> {
  await refresh()
  emit('changed')
}
const confirm = () =>
  send(
    api.POST('/api/v1/staff/lift-plans/{id}/settlements/{settlement_id}/confirm', {
      ...at(proposed.value!.id),
      body: {},
    }),
  )
const drop = () => send(api.DELETE('/api/v1/staff/lift-plans/{id}/settlements/{settlement_id}', at(proposed.value!.id)))
const loadSheet = (id: string) =>
  api.GET('/api/v1/staff/lift-plans/{id}/settlements/{settlement_id}/sheet.pdf', { ...at(id), parseAs: 'blob' })
const keep = () => send(api.DELETE('/api/v1/staff/lift-plans/{id}/withdrawal', { params }))
const withdraw = () =>
  send(
    api.POST('/api/v1/staff/lift-plans/{id}/withdraw', { params, body: { reason: account.value!.withdrawal!.reason } }),
  )
</script>

<template>
  <ActionNote :refused="failed" />
  <section v-if="account?.withdrawal" class="card">
    <h2>方案撤回待复核</h2>
    <p class="told">
      {{ account.withdrawal.requested_staff.name }}于{{
        fullDay(account.withdrawal.requested_at)
      }}申请撤回，另一位同事确认后生效。原因：{{ account.withdrawal.reason }}
    </p>
    <p class="ends">
      <DeedButton words="取消申请" title="取消撤回申请？" :run="keep">方案继续有效。</DeedButton>
      <DeedButton
        v-if="!isOwn(account.withdrawal.requested_staff)"
        class="go"
        words="确认撤回"
        title="撤回这个方案？"
        :run="withdraw"
      >
        撤回后不能恢复，签过的字不再有效。账上可用的
        {{ yuan(account.payable_fen) }}
        元留足待付账单后按比例退还。已绑定的住户可在手机的“消息”里看到，其他住户请另行告知。
      </DeedButton>
    </p>
  </section>
  <section v-if="account && (account.bookings || account.total)" id="settlement" class="card">
    <h2>
      结算 <small>账上结余 {{ yuan(account.held_fen) }} 元</small>
    </h2>
    <p v-if="account.waiting" class="told">
      另有 {{ account.waiting }} 张凭证待复核，未计入；复核或退回以后才能确认结算。<template
        v-if="account.payable_fen < account.held_fen"
        >扣除待复核的支出、退还和冲销，可用 {{ yuan(account.payable_fen) }} 元。</template
      >
    </p>
    <SettlementForm
      v-if="isComputing"
      ref="form"
      :plan-id="planId"
      :usual-reason="usualReason"
      :account="account"
      @close="isComputing = false"
      @stored="changed"
    />
    <template v-else-if="proposed">
      <p v-if="proposed.outdated" class="told">这份结算提交以后台账、方案或签字有变动，不能再复核，请重新结算。</p>
      <p v-else class="told">
        {{ proposed.computed_staff?.name }}提交，另一位同事复核后生效。事由：{{ proposed.reason }}
      </p>
      <SettlementTable :settlement="proposed" />
      <p class="ends">
        <DeedButton words="退回" title="退回这份结算？" :run="drop">各户的账不变。</DeedButton>
        <button @click="isComputing = true">重新结算</button>
        <DeedButton
          v-if="!proposed.outdated && !account.waiting && !isOwn(proposed.computed_staff)"
          class="go"
          words="确认结算"
          title="确认这份结算？"
          :run="confirm"
        >
          各户共担
          {{ yuan(proposed.burden_fen) }}
          元。已绑定的产权人可在手机的“消息”里看到应补、应退的金额；请打印结算表，贴在单元门口。
        </DeedButton>
      </p>
    </template>
    <template v-else>
      <template v-if="account.current">
        <p v-if="whyOutdated" class="told">
          {{ whyOutdated }}，这份结算已经失效，请重新结算。此前不按它催缴或退款，它的待付账单仍须留足；{{
            account.ended ? '不向任何一户要钱' : '未交的协议分摊款照常收取'
          }}。
        </p>
        <p v-else-if="account.current.reshared" class="told">
          结算以后出资的住户有变动，下表已重新分摊。要张贴新的结算表，请重新结算。
        </p>
        <SettlementTable v-slot="{ party }" :settlement="account.current">
          <BalanceActions
            :key="party.pledge_id"
            :settlement-id="account.current.id"
            :party="party"
            @changed="changed"
          />
        </SettlementTable>
      </template>
      <p v-else-if="account.ended" class="told">{{ account.ended_words }}。有支出或者未付账单的，请先结算，再退款。</p>
      <p v-else class="soft">造价有增减、补贴晚到时在这里多退少补，不必修改方案，表决和签字继续有效。</p>
      <p class="ends">
        <button @click="isComputing = true">{{ account.total ? '重新结算' : '办理结算' }}</button>
      </p>
    </template>
    <p v-for="s in account.items" :key="s.id" class="soft">
      {{ s.confirmed_at ? fullDay(s.confirmed_at) + '，' : ''
      }}{{ s.outdated_because ? '已失效' : CODES.settlement_status[s.status] }}：{{ s.reason }}
      <DownloadButton class="link" :name="name + '结算表.pdf'" :load="() => loadSheet(s.id)">{{
        s.number ? `打印第 ${s.number} 次结算表` : '打印草稿'
      }}</DownloadButton>
    </p>
  </section>
</template>

<style scoped>
.told {
  margin-bottom: 12px;
}
</style>
