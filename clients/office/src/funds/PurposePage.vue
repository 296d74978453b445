<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { saveFile } from '../api/files'
import { useQuery } from '../api/query'
import CollectionForm from '../collections/CollectionForm.vue'
import CollectionsCard from '../collections/CollectionsCard.vue'
import SchemeCollection from '../collections/SchemeCollection.vue'
import LiftSettlement from '../lifts/LiftSettlement.vue'
import SplitTable from '../messages/SplitTable.vue'
import ActionNote from '../parts/ActionNote.vue'
import BarLine from '../parts/BarLine.vue'
import LoadState from '../parts/LoadState.vue'
import MenuButton from '../parts/MenuButton.vue'
import PageHead from '../parts/PageHead.vue'
import { onAskedForm } from '../way/errand'
import { fullDay, yuan } from '../words'
import CashEntry from './CashEntry.vue'
import ExpenseForm from './ExpenseForm.vue'
import LedgerTable from './LedgerTable.vue'
import PayAccount from './PayAccount.vue'
import PledgeForm from './PledgeForm.vue'
import PledgeTable from './PledgeTable.vue'
import type { Purpose } from './purpose'
import PageTurner from '../parts/PageTurner.vue'
import PublishDialog from '../parts/PublishDialog.vue'
import PledgePapers from './PledgePapers.vue'
import RefundChoice from './RefundChoice.vue'
import type { Till } from './till'
import VoucherChecks from './VoucherChecks.vue'

// Income and expenditure of one lift or one estate, each with its voucher.
const props = defineProps<{ type: Purpose['type']; id: string }>()
const route = useRoute()
const router = useRouter()
const purpose = computed<Purpose>(() => ({ type: props.type, id: props.id }))
const query = computed(() => ({ purpose_type: props.type, purpose_id: props.id }))
type Form = '' | 'pledge' | 'expense' | 'publish' | 'collection' | 'scheme' | 'receipts' | 'refunds'
const asked = ref<Form>('')
const FORMS: Record<string, Form> = {
  collect_balances: 'receipts', pay_refunds: 'refunds',
  record_expenses: 'expense', ...(props.type === 'estate' && { new_collection: 'collection' }),
}
onAskedForm(Object.keys(FORMS), (code) => (asked.value = code === 'new_collection' && route.query.scheme ? 'scheme' : FORMS[code]!))

const SIZE = 200
const pages = reactive({ ledger: 1, pledges: 1 })
const ledger = useQuery(() => want(api.GET('/api/v1/staff/ledger', { params: { query: { ...query.value, page: pages.ledger, page_size: SIZE } } })))
const pledges = useQuery(() => want(api.GET('/api/v1/staff/pledges', { params: { query: { ...query.value, page: pages.pledges, page_size: SIZE } } })))
const place = computed(() => ledger.data.value?.purpose)
const name = computed(() => place.value?.label ?? '台账')
const checks = ref<InstanceType<typeof VoucherChecks>>()
const till: Till | undefined = props.type === 'lift' ? { of: 'lift', id: props.id } : undefined
const entry = ref<InstanceType<typeof CashEntry>>()
watch([asked, entry], () => {
  if (asked.value !== 'receipts' || !entry.value) return
  asked.value = ''
  void entry.value.begin(String(route.query.door ?? ''))
})
const settlement = ref<InstanceType<typeof LiftSettlement>>()
const payAccount = ref<InstanceType<typeof PayAccount>>()
const account = computed(() => payAccount.value?.named)
const sums = computed(() => ledger.data.value?.overview)
const published = computed(() => ledger.data.value?.collections?.filter((c) => c.status !== 'draft') ?? [])
const running = computed(() => published.value.filter((c) => c.status === 'open').map((c) => c.title))
const changed = () => Promise.all([ledger.refresh(), pledges.refresh(), checks.value?.refresh(), settlement.value?.refresh()])

const table = useAction(() => saveFile(api.GET('/api/v1/staff/ledger.xlsx', { params: { query: query.value }, parseAs: 'blob' }), name.value + '收支.xlsx'))
const print = useAction(() => saveFile(api.GET('/api/v1/staff/ledger.pdf', { params: { query: query.value }, parseAs: 'blob' }), name.value + '收支.pdf'))
async function publish() {
  const notice = await want(api.POST('/api/v1/staff/ledger/publish', { body: { purpose: purpose.value } }))
  await router.push(notice.published ? '/notices/' + notice.notice_id : `/notices/${notice.notice_id}/draft`)
}
const remind = useAction(async () => (await want(api.POST('/api/v1/staff/ledger/remind', { body: { purpose: purpose.value } }))).households)
const reminded = ref<Schema['MessagesChannelCounts']>()
const anyDue = computed(() => Object.values(reminded.value ?? {}).some(Boolean))
const remindAll = async () => (reminded.value = await remind.run())
</script>

<template>
  <PageHead :title="name" :estate-id="place?.estate_id">
    <template #crumb><RouterLink to="/funds">资金</RouterLink><template v-if="place?.unit_id"> / <RouterLink :to="`/lifts/${place.unit_id}?plan=${id}`">电梯方案</RouterLink></template></template>
    <button v-if="type === 'estate'" @click="asked = 'collection'">发起筹资</button>
    <button @click="asked = 'expense'">登记支出</button>
    <MenuButton words="打印">
      <button :disabled="print.busy.value" @click="print.run">打印收支明细</button>
      <button :disabled="table.busy.value" @click="table.run">下载收支明细</button>
      <PledgePapers v-if="pledges.data.value?.total" :purpose="purpose" :name="name" />
    </MenuButton>
    <MenuButton words="更多">
      <button :disabled="remind.busy.value" @click="remindAll">提醒交款</button>
      <button :disabled="!place" @click="asked = 'publish'">向业主公开</button>
      <RouterLink class="button" :to="`/funds/${type}/${id}/balances`">维修资金余额</RouterLink>
    </MenuButton>
    <button class="go" @click="asked = 'pledge'">登记认缴</button>
  </PageHead>
  <ActionNote class="note" :refused="table.refused.value ?? print.refused.value ?? remind.refused.value" :done="reminded && !anyDue">没有到期未缴、今天尚未提醒的住户。</ActionNote>
  <section v-if="anyDue" class="card" role="status">
    <h2>交款提醒 <small>今天已经提醒过的不再发送，也不计入</small></h2>
    <SplitTable :rows="{ 本次: reminded }" />
  </section>
  <PayAccount ref="payAccount" :key="id" :purpose="purpose" @changed="changed" />
  <LoadState :data="ledger.data.value" :failed="ledger.failed.value" thing="这本台账" @again="ledger.refresh">
    <CollectionsCard :collections="ledger.data.value!.collections" />
    <section v-if="sums" class="card">
      <table class="t tight">
        <tbody>
          <tr v-if="sums.gifts_fen"><td>居民出资到账</td><td colspan="2" class="n"><template v-if="published.length">筹资 {{ yuan(sums.collected_fen ?? 0) }} 元，</template>自愿出资 {{ yuan(sums.gifts_fen) }} 元</td></tr>
          <tr v-if="published.length"><td>全部来源</td><td colspan="2" class="n">到账 {{ yuan(sums.in_fen) }} 元，认缴 {{ yuan(sums.pledged_fen) }} 元（不含未认缴的应出金额）</td></tr>
          <tr v-else><td>认缴 {{ sums.pledges }} 笔</td><td class="gb"><BarLine :whole="sums.pledged_fen" :parts="[{ value: sums.in_fen - sums.refunded_fen + (sums.in_kind_fen ?? 0) }]" /></td><td class="n">到账 {{ yuan(sums.in_fen) }}<template v-if="sums.in_kind_fen"> + 折价 {{ yuan(sums.in_kind_fen) }}</template> / {{ yuan(sums.pledged_fen) }} 元</td></tr>
          <tr><td>已用</td><td class="gb"><BarLine :whole="sums.in_fen" :parts="[{ value: sums.out_fen }, { value: sums.refunded_fen, look: 'grey' }]" /></td><td class="n">支出 {{ yuan(sums.out_fen) }} 元，退还 {{ yuan(sums.refunded_fen) }} 元</td></tr>
          <tr><td>结余</td><td colspan="2" class="n">{{ yuan(sums.in_fen - sums.refunded_fen - sums.out_fen) }} 元<span v-if="sums.in_kind_fen" class="soft">（另有捐物、投工投劳折价 {{ yuan(sums.in_kind_fen) }} 元，不计入到账和结余）</span></td></tr>
        </tbody>
      </table>
      <p v-if="account" class="soft">
        <template v-if="account.account">交到 {{ account.account.holder }}，{{ account.account.bank }}，{{ account.account.number }}{{ account.due_on ? `，${fullDay(account.due_on)}前` : '' }}。</template>
        <template v-else>住户还不知道交到哪里。</template>
        <button class="link" @click="router.replace({ query: { do: 'name_account' } })">收款账户</button>
      </p>
    </section>
    <CashEntry v-if="till" ref="entry" :till="till" @changed="changed" />
    <VoucherChecks ref="checks" :purpose-id="id" :till="till" @checked="changed" @correct="entry?.correct($event)" />
    <LiftSettlement v-if="type === 'lift'" ref="settlement" :key="id" :plan-id="id" :name="name" @changed="changed" />
    <PledgeTable :pledges="pledges.data.value?.items ?? []" :total="pledges.data.value?.total ?? 0" @changed="changed">
      <PageTurner v-if="(pledges.data.value?.total ?? 0) > SIZE" v-model="pages.pledges" :total="pledges.data.value!.total" :size="SIZE" unit="笔" />
    </PledgeTable>
    <LedgerTable :items="ledger.data.value!.items" :total="ledger.data.value!.total" @changed="changed">
      <PageTurner v-if="ledger.data.value!.total > SIZE" v-model="pages.ledger" :total="ledger.data.value!.total" :size="SIZE" unit="笔" />
    </LedgerTable>
  </LoadState>
  <PledgeForm v-if="asked === 'pledge' && place" :purpose="purpose" :estate-id="place.estate_id" @close="asked = ''" @stored="changed" />
  <CollectionForm v-if="asked === 'collection'" :estate-id="id" @close="asked = ''" />
  <SchemeCollection v-if="asked === 'scheme' && account" :scheme-id="String(route.query.scheme)" :has-account="!!account.account" :running="running" @close="asked = ''" />
  <PublishDialog v-if="asked === 'publish' && place" :title="name + '收支公布'" :audience="place.unit_id ? { type: 'unit', id: place.unit_id } : { type: 'estate', id: place.estate_id }" :run="publish" @close="asked = ''">
    <p>以公告公布本台账的收支，不写住户的门牌。</p>
  </PublishDialog>
  <RefundChoice v-if="asked === 'refunds' && pledges.data.value" :pledges="pledges.data.value.items" @close="asked = ''" @stored="changed" />
  <ExpenseForm v-if="asked === 'expense' && ledger.data.value" :purpose="purpose" :payable="ledger.data.value.payable ?? {}" :collections="published" @close="asked = ''" @stored="changed" />
</template>

<style scoped>
.note { margin-bottom: 14px; }
</style>
