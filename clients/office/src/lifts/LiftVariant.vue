<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { allPages, api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import DoubtList from '../doubts/DoubtList.vue'
import BalanceTable from '../funds/BalanceTable.vue'
import LedgerTable from '../funds/LedgerTable.vue'
import MoneyForms from '../funds/MoneyForms.vue'
import PayAccount from '../funds/PayAccount.vue'
import PledgeTable from '../funds/PledgeTable.vue'
import { shortYuan } from '../funds/till'
import VoucherChecks from '../funds/VoucherChecks.vue'
import OutsideRecords from '../outside/OutsideRecords.vue'
import ActionNote from '../parts/ActionNote.vue'
import FileLinks from '../parts/FileLinks.vue'
import LineIcon from '../parts/LineIcon.vue'
import PageHead from '../parts/PageHead.vue'
import PhoneOffer from '../phones/PhoneOffer.vue'
import { onAskedForm, useAskForm } from '../way/errand'
import { CODES } from '../words'
import AgreementNote from './AgreementNote.vue'
import LiftHomes from './LiftHomes.vue'
import LiftLadder from './LiftLadder.vue'
import LiftMenu from './LiftMenu.vue'
import LiftMoney from './LiftMoney.vue'
import LiftObjections from './LiftObjections.vue'
import LiftPapers from './LiftPapers.vue'
import LiftRevision from './LiftRevision.vue'
import LiftSettlement from './LiftSettlement.vue'
import LiftTill from './LiftTill.vue'
import LiftWay from './LiftWay.vue'
import OrganiserLine from './OrganiserLine.vue'
import { describeWorks } from './publicity'
import SignatureChecks from './SignatureChecks.vue'
import StageSteps from './StageSteps.vue'
import { listDrawingPaths, type Page } from './terms'
import { useTill } from './useTill'

// One variant's page. Below the next step stand its homes beside its money, or in their place one other view.
const props = defineProps<{ page: Page; plans: Schema['StaffLiftListBody'][] }>()
const emit = defineEmits<{ changed: [] }>()
const changed = () => emit('changed')
const id = props.page.plan.id!
const purpose = { type: 'lift', id } as const
const ask = useAskForm()
const plan = computed(() => props.page.plan)
const next = computed(() => props.page.way.next)
const variants = computed(() => [plan.value, ...props.page.variants.items.filter((variant) => variant.id !== id)])

const size = computed((): string => {
  const homes = props.page.homes.filter((home) => !home.accessory)
  const top = Math.max(0, ...homes.map((home) => home.floor ?? 0))
  return `${top ? top + ' 层 ' : ''}${homes.length} 户`
})

type View = 'homes' | 'terms' | 'checks' | 'settlement' | 'records' | 'objections' | 'balances'
const VIEW_OF_STEP: Record<string, View> = {
  check_revision: 'checks',
  check_signatures: 'checks',
  check_vouchers: 'homes', // they stand above every view
  check_withdrawal: 'settlement',
  check_settlement: 'settlement',
  check_record: 'records',
  settle: 'settlement',
  settle_again: 'settlement',
  settlement: 'settlement',
  balances: 'balances',
}
const revised = computed(() => variants.value.filter((variant) => variant.revision))
const waiting = computed((): string[] => [
  ...(revised.value.length ? ['方案修改'] : []),
  ...(props.page.waiting_sheets.length ? ['签字'] : []),
])
const viewOfCheck = computed(() => (next.value?.code.startsWith('check_') ? VIEW_OF_STEP[next.value.code] : undefined))
const chosen = ref<View>()
/** Whoever may check a colleague's entry finds it open. */
const view = computed((): View => {
  if (chosen.value) return chosen.value
  if (viewOfCheck.value && viewOfCheck.value !== 'homes' && next.value?.allowed) return viewOfCheck.value
  const mayCheck =
    props.page.waiting_sheets.some((sheet) => sheet.may_check) ||
    revised.value.some((variant) => variant.allowed.includes('confirm_revision'))
  return mayCheck ? 'checks' : 'homes'
})
const checkedTill = { of: 'lift', id } as const
const checks = ref<InstanceType<typeof VoucherChecks>>()
onAskedForm(Object.keys(VIEW_OF_STEP), (code) => {
  chosen.value = VIEW_OF_STEP[code]
  if (code === 'check_vouchers') checks.value?.$el.querySelector?.('input')?.focus()
})
watch([chosen, waiting, viewOfCheck], ([, , check], [, , checkBefore]) => {
  const isDone = chosen.value === 'checks' ? !waiting.value.length : chosen.value === checkBefore && !check
  if (isDone) chosen.value = undefined
})

const clickedStage = ref<string>() // empty once the clerk has closed the card
const stage = computed((): string | undefined => {
  const toRecord = props.page.steps.items.find(
    ({ step }) => next.value?.code === 'record_step' && step === next.value.target_id,
  )
  return clickedStage.value ?? toRecord?.stage
})
function openStage(code: string): void {
  clickedStage.value = code === stage.value && view.value === 'homes' ? '' : code
  chosen.value = 'homes'
}
onAskedForm(['steps'], () => {
  const { lacking } = props.page.way
  clickedStage.value = lacking.find(({ code }) => code.startsWith('step_'))?.stage ?? 'approval'
  chosen.value = 'homes'
})

const { till, isTillOpen, typedHome, isCollecting, showsTill, isOwed, openTill, markTyped } = useTill(() => props.page)

const { data: books, failed: booksFailed } = useQuery(async () => {
  const params = { query: { purpose_type: purpose.type, purpose_id: id } }
  const [ledger, { items: pledges }] = await Promise.all([
    props.page.money.booked ? want(allPages.GET('/api/v1/staff/ledger', { params })) : undefined,
    want(allPages.GET('/api/v1/staff/pledges', { params })),
  ])
  return { pledges, entries: ledger?.items ?? [], payable: ledger?.payable ?? {} }
})
const entryCounts = computed((): string => {
  const count = (kind: string) =>
    books.value?.entries.filter((entry) => entry.kind === kind && !entry.reversed).length ?? 0
  return `收 ${count('receipt')} 笔，支 ${count('expense')} 笔` + (count('refund') ? `，退 ${count('refund')} 笔` : '')
})
const showsEntries = ref(false)
const entries = ref<HTMLElement>()
onAskedForm(['entries'], () => (showsEntries.value = true))
watch(entries, (shown) => shown?.scrollIntoView({ block: 'nearest' }))

const forms = ref<InstanceType<typeof MoneyForms>>()
const settlement = ref<InstanceType<typeof LiftSettlement>>()
watch(
  () => props.page,
  () => Promise.all([checks.value?.refresh(), settlement.value?.refresh()]),
)

const noticeId = computed(() => props.page.publicity_notice_id)
const { data: objections, failed } = useQuery(async () => {
  if (!noticeId.value) return []
  const params = { path: { id: noticeId.value } }
  return (await want(api.GET('/api/v1/staff/notices/{id}/objections', { params }))).items
})
const menu = ref<InstanceType<typeof LiftMenu>>()
</script>

<template>
  <PageHead :title="plan.unit + '加装电梯'" :estate-id="plan.estate_id">
    <template #crumb><RouterLink to="/lifts">加装电梯</RouterLink> / {{ plan.title }} · {{ size }}</template>
    <OrganiserLine :unit="plan.unit_id" :organiser="page.organiser" @changed="changed" />
    <LiftPapers :id="id" :plan="plan" :has-pledges="!!books?.pledges.length" />
    <LiftMenu ref="menu" :page="page" @changed="changed" @requested="chosen = 'settlement'" />
  </PageHead>
  <LiftLadder
    v-if="page.way.stage !== 'given_up'"
    :page="page"
    :opened="view === 'homes' ? stage : ''"
    @open="openStage"
  />
  <div class="cols" :class="{ halved: view === 'homes' }">
    <div class="stack">
      <LiftWay
        :page="page"
        :is-quiet="view !== 'homes' || next?.code === 'check_account' || !!checks?.hasTicks"
        :is-typed="isCollecting"
        @sign="menu?.sign()"
        @changed="changed"
      >
        <button
          v-if="viewOfCheck && !next?.allowed && view !== viewOfCheck && viewOfCheck !== 'homes'"
          @click="chosen = viewOfCheck"
        >
          查看
        </button>
      </LiftWay>
      <LiftTill
        v-if="showsTill"
        ref="till"
        :page="page"
        :is-next="isCollecting"
        @chosen="markTyped"
        @changed="changed"
        @close="isTillOpen = false"
      />
      <PayAccount :purpose="purpose" @changed="changed" />
      <VoucherChecks
        ref="checks"
        :purpose-id="id"
        :till="checkedTill"
        @checked="changed"
        @correct="openTill('', $event)"
      />
      <DoubtList :plan-id="id" @changed="changed" />
      <ActionNote :refused="booksFailed" />
      <LiftHomes
        v-if="view === 'homes'"
        :page="page"
        :objections="objections"
        :is-collecting="showsTill"
        :chosen="typedHome"
        :pledges="books?.pledges"
        @refund="forms?.enter($event, 'refunds')"
        @changed="changed"
      >
        <select
          v-if="plans.length > 1"
          class="in"
          aria-label="本单元的方案"
          :value="id"
          @change="$router.push({ query: { plan: ($event.target as HTMLSelectElement).value } })"
        >
          <option v-for="p in plans" :key="p.id" :value="p.id">
            {{ p.title }}{{ p.status === 'open' ? '' : '（已撤回）' }}
          </option>
        </select>
        <button v-if="page.way.stage === 'agreement' && waiting.includes('签字') && menu?.maySign" @click="menu.sign()">
          登记签字
        </button>
        <button v-if="isOwed && !showsTill" @click="openTill('')"><LineIcon name="banknote" /> 登记交款</button>
      </LiftHomes>
      <template v-else>
        <p>
          <button class="link" @click="chosen = 'homes'"><LineIcon name="undo-2" /> 回到各户</button>
        </p>
        <template v-if="view === 'checks'">
          <LiftRevision v-for="variant in revised" :key="variant.id" :plan="variant" @decided="changed" />
          <template v-for="variant in variants" :key="variant.id">
            <SignatureChecks
              v-for="sheet in page.waiting_sheets.filter((each) => each.plan_id === variant.id)"
              :key="sheet.id"
              :plan="variant"
              :sheet="sheet"
              @decided="changed"
            />
          </template>
        </template>
        <template v-else-if="view === 'terms'">
          <section class="card">
            <h2>
              {{ plan.title }}，第 {{ plan.version }} 版
              <small>总价 {{ shortYuan(plan.cost_fen) }} 元，补贴 {{ shortYuan(plan.subsidy_fen ?? 0) }} 元</small>
            </h2>
            <p>{{ [`分摊方式：${CODES.share_mode[plan.sharing.mode]}`, ...describeWorks(plan)].join('；') }}</p>
            <p v-for="(clause, i) in plan.clauses" :key="i">补充条款 {{ i + 1 }}：{{ clause }}</p>
          </section>
          <LiftHomes :page="page" is-full @changed="changed" />
        </template>
        <LiftSettlement
          v-else-if="view === 'settlement'"
          ref="settlement"
          :plan-id="id"
          :name="plan.unit"
          @changed="changed"
        />
        <LiftObjections v-else-if="view === 'objections'" :page="page" :objections="objections" @changed="changed" />
        <BalanceTable v-else-if="view === 'balances'" :purpose="purpose" />
        <OutsideRecords
          v-else-if="page.outside_records"
          :estate-id="plan.estate_id"
          :records="page.outside_records"
          @changed="changed"
        />
      </template>
    </div>
    <div v-if="view === 'homes'" class="stack">
      <StageSteps v-if="stage" :page="page" :stage="stage" @changed="changed" />
      <p v-if="waiting.length && viewOfCheck !== 'checks'" class="told">
        {{ waiting.join('、') }}待复核。<button class="link" @click="chosen = 'checks'">查看</button>
      </p>
      <div v-if="page.registry_changes[id]?.length" class="told">
        <p v-for="home in page.registry_changes[id]" :key="home.property_id">
          <b>{{ home.label }}</b> {{ home.message }}。
        </p>
        要按现在的名册分摊，请<RouterLink :to="'/lifts/plans/' + id">保存新的一版</RouterLink>。
      </div>
      <p v-for="w in plan.warnings" :key="w.message" class="told">
        {{ plan.revision ? '待复核的修改中，' : '' }}{{ w.message }}。
      </p>
      <AgreementNote v-if="plan.status === 'open'" :plan="plan" :state="page.agreement" @changed="changed" />
      <ActionNote :refused="failed" />
      <LiftObjections :page="page" :objections="objections" is-brief @more="chosen = 'objections'" @changed="changed" />
      <LiftMoney
        :page="page"
        :pledges="books?.pledges ?? []"
        :entries="books?.entries ?? []"
        @receive="forms?.enter($event, 'receipts')"
      />
      <section class="card fold">
        <button class="link" :aria-expanded="showsEntries" @click="showsEntries = !showsEntries">
          <LineIcon :name="showsEntries ? 'chevron-down' : 'chevron-right'" /> <b>收支明细</b>
        </button>
        <small class="soft">{{ entryCounts }}</small>
        <button class="link" @click="ask('record_expenses')"><LineIcon name="plus" /> 登记支出</button>
      </section>
      <PhoneOffer
        v-if="next && plan.status === 'open' && !stage"
        :estate-id="plan.estate_id"
        :scope="{ type: 'unit', id: plan.unit_id }"
      />
      <p class="links">
        <button v-if="page.outside_records" class="link" @click="chosen = 'records'">线下登记，未经本系统计票</button>
        <RouterLink v-if="page.vote_statuses[id]" :to="'/motions/' + plan.motion_id">查看表决</RouterLink>
        <FileLinks :paths="listDrawingPaths(plan, plan.drawing_ids)" words="查看图纸" />
        <button class="link" @click="chosen = 'terms'">方案详情</button>
      </p>
    </div>
  </div>
  <div v-if="showsEntries && books" ref="entries" class="stack entries">
    <LedgerTable :items="books.entries" :total="books.entries.length" @changed="changed" />
    <PledgeTable of="lift" :pledges="books.pledges" @enter="forms?.enter" @changed="changed" />
  </div>
  <MoneyForms
    v-if="books"
    ref="forms"
    :purpose="purpose"
    :estate-id="plan.estate_id"
    :subsidy-fen="plan.subsidy_fen"
    :pledges="books.pledges"
    :payable="books.payable"
    @changed="changed"
  />
</template>

<style scoped>
.cols {
  gap: 10px 16px;
}
.halved {
  grid-template-columns: minmax(0, 1fr) minmax(380px, 38%);
}
.stack {
  gap: 10px;
}
.stack > :deep(.card:not(.flat)) {
  padding: 12px 20px;
}
.fold {
  display: flex;
  align-items: baseline;
  gap: 10px;
}
.fold b {
  color: var(--ink);
  font-size: 16px;
}
.fold > :last-child {
  margin-left: auto;
}
.entries {
  margin-top: 10px;
}
select.in {
  width: auto;
  max-width: 220px;
  margin: 0;
  padding: 3px 8px;
  font-weight: 400;
}
.told > a {
  text-decoration: underline;
}
.links {
  display: flex;
  flex-wrap: wrap;
  justify-content: flex-end;
  gap: 0 16px;
}
</style>
