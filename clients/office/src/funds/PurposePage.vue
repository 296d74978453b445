<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import CollectionForm from '../collections/CollectionForm.vue'
import CollectionsCard from '../collections/CollectionsCard.vue'
import SchemeCollection from '../collections/SchemeCollection.vue'
import BarLine from '../parts/BarLine.vue'
import LoadState from '../parts/LoadState.vue'
import MenuButton from '../parts/MenuButton.vue'
import PageHead from '../parts/PageHead.vue'
import { onAskedForm } from '../way/errand'
import { fullDay, yuan } from '../words'
import ExpenseForm from './ExpenseForm.vue'
import LedgerDeeds from './LedgerDeeds.vue'
import LedgerPapers from './LedgerPapers.vue'
import LedgerTable from './LedgerTable.vue'
import PayAccount from './PayAccount.vue'
import PledgeForm from './PledgeForm.vue'
import PledgeTable from './PledgeTable.vue'
import type { Purpose } from './purpose'
import PageTurner from '../parts/PageTurner.vue'
import RefundChoice from './RefundChoice.vue'
import VoucherChecks from './VoucherChecks.vue'

// Income and expenditure of one estate, each with its voucher.
const props = defineProps<{ id: string }>()
const route = useRoute()
const router = useRouter()
const purpose: Purpose = { type: 'estate', id: props.id }
const query = { purpose_type: purpose.type, purpose_id: props.id }
type Form = '' | 'pledge' | 'expense' | 'collection' | 'scheme' | 'refunds'
const asked = ref<Form>('')
const FORMS: Record<string, Form> = { pay_refunds: 'refunds', record_expenses: 'expense', new_collection: 'collection' }
onAskedForm(Object.keys(FORMS), (code) => (asked.value = code === 'new_collection' && route.query.scheme ? 'scheme' : FORMS[code]!))

const SIZE = 200
const pages = reactive({ ledger: 1, pledges: 1 })
const ledger = useQuery(() => want(api.GET('/api/v1/staff/ledger', { params: { query: { ...query, page: pages.ledger, page_size: SIZE } } })))
const pledges = useQuery(() => want(api.GET('/api/v1/staff/pledges', { params: { query: { ...query, page: pages.pledges, page_size: SIZE } } })))
const place = computed(() => ledger.data.value?.purpose)
const name = computed(() => place.value?.label ?? '台账')
const checks = ref<InstanceType<typeof VoucherChecks>>()
const payAccount = ref<InstanceType<typeof PayAccount>>()
const account = computed(() => payAccount.value?.named)
const sums = computed(() => ledger.data.value?.overview)
const published = computed(() => ledger.data.value?.collections?.filter((c) => c.status !== 'draft') ?? [])
const running = computed(() => published.value.filter((c) => c.status === 'open').map((c) => c.title))
const changed = () => Promise.all([ledger.refresh(), pledges.refresh(), checks.value?.refresh()])
</script>

<template>
  <PageHead :title="name" :estate-id="place?.estate_id">
    <template #crumb><RouterLink to="/funds">资金</RouterLink></template>
    <button @click="asked = 'collection'">发起筹资</button>
    <button @click="asked = 'expense'">登记支出</button>
    <MenuButton words="打印"><LedgerPapers :purpose="purpose" :name="name" :has-pledges="!!pledges.data.value?.total" /></MenuButton>
    <MenuButton words="更多">
      <LedgerDeeds :purpose="purpose" :name="name" :audience="{ type: 'estate', id }" />
      <RouterLink class="button" :to="`/funds/estate/${id}/balances`">维修资金余额</RouterLink>
    </MenuButton>
    <button class="go" @click="asked = 'pledge'">登记认缴</button>
  </PageHead>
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
    <VoucherChecks ref="checks" :purpose-id="id" @checked="changed" />
    <PledgeTable of="estate" :pledges="pledges.data.value?.items ?? []" :total="pledges.data.value?.total ?? 0" @changed="changed">
      <PageTurner v-if="(pledges.data.value?.total ?? 0) > SIZE" v-model="pages.pledges" :total="pledges.data.value!.total" :size="SIZE" unit="笔" />
    </PledgeTable>
    <LedgerTable :items="ledger.data.value!.items" :total="ledger.data.value!.total" @changed="changed">
      <PageTurner v-if="ledger.data.value!.total > SIZE" v-model="pages.ledger" :total="ledger.data.value!.total" :size="SIZE" unit="笔" />
    </LedgerTable>
  </LoadState>
  <PledgeForm v-if="asked === 'pledge' && place" :purpose="purpose" :estate-id="place.estate_id" @close="asked = ''" @stored="changed" />
  <CollectionForm v-if="asked === 'collection'" :estate-id="id" @close="asked = ''" />
  <SchemeCollection v-if="asked === 'scheme' && account" :scheme-id="String(route.query.scheme)" :has-account="!!account.account" :running="running" @close="asked = ''" />
  <RefundChoice v-if="asked === 'refunds' && pledges.data.value" :pledges="pledges.data.value.items" @close="asked = ''" @stored="changed" />
  <ExpenseForm v-if="asked === 'expense' && ledger.data.value" :purpose="purpose" :payable="ledger.data.value.payable ?? {}" :collections="published" @close="asked = ''" @stored="changed" />
</template>
