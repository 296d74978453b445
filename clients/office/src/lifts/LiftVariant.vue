<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import DoubtList from '../doubts/DoubtList.vue'
import PayAccount from '../funds/PayAccount.vue'
import VoucherChecks from '../funds/VoucherChecks.vue'
import OutsideRecords from '../outside/OutsideRecords.vue'
import ActionNote from '../parts/ActionNote.vue'
import FileLinks from '../parts/FileLinks.vue'
import LineIcon from '../parts/LineIcon.vue'
import PageHead from '../parts/PageHead.vue'
import PhoneOffer from '../phones/PhoneOffer.vue'
import { onAskedForm } from '../way/errand'
import { CODES } from '../words'
import AgreementNote from './AgreementNote.vue'
import LiftHomes from './LiftHomes.vue'
import LiftMenu from './LiftMenu.vue'
import LiftMoney from './LiftMoney.vue'
import LiftObjections from './LiftObjections.vue'
import LiftPapers from './LiftPapers.vue'
import LiftPayments from './LiftPayments.vue'
import LiftRevision from './LiftRevision.vue'
import LiftSettlement from './LiftSettlement.vue'
import LiftSteps from './LiftSteps.vue'
import LiftWay from './LiftWay.vue'
import { describeWorks } from './publicity'
import SignatureChecks from './SignatureChecks.vue'
import { listDrawingPaths, type Page } from './terms'

// One variant's page. Below the next step stand its homes, or in their place one other view.
const props = defineProps<{ page: Page; plans: Schema['StaffLiftListBody'][] }>()
const emit = defineEmits<{ changed: [] }>()
const changed = () => emit('changed')
const id = props.page.plan.id!
const plan = computed(() => props.page.plan)
const next = computed(() => props.page.way.next)
const variants = computed(() => [plan.value, ...props.page.variants.items.filter((variant) => variant.id !== id)])

type View = 'homes' | 'terms' | 'payments' | 'checks' | 'settlement' | 'records' | 'objections' | 'steps'
const VIEW_OF_STEP: Record<string, View> = {
  check_revision: 'checks',
  check_signatures: 'checks',
  check_vouchers: 'checks',
  check_withdrawal: 'settlement',
  check_settlement: 'settlement',
  check_record: 'records',
  collect_payments: 'payments',
  collect_balances: 'payments',
  steps: 'steps',
  settle: 'settlement',
  settle_again: 'settlement',
}
const revised = computed(() => variants.value.filter((variant) => variant.revision))
const waiting = computed((): string[] => [
  ...(revised.value.length ? ['方案修改'] : []),
  ...(props.page.waiting_sheets.length ? ['签字'] : []),
  ...(next.value?.code === 'check_vouchers' ? ['凭证'] : []),
])
const viewOfCheck = computed(() => (next.value?.code.startsWith('check_') ? VIEW_OF_STEP[next.value.code] : undefined))
const chosen = ref<View>()
/** Whoever may check a colleague's entry finds it open. */
const view = computed((): View => {
  if (chosen.value) return chosen.value
  if (viewOfCheck.value && next.value?.allowed) return viewOfCheck.value
  const mayCheck =
    props.page.waiting_sheets.some((sheet) => sheet.may_check) ||
    revised.value.some((variant) => variant.allowed.includes('confirm_revision'))
  return mayCheck ? 'checks' : 'homes'
})
const route = useRoute()
const firstDoor = ref('')
function open(code: string, door = ''): void {
  chosen.value = VIEW_OF_STEP[code]
  firstDoor.value = door
}
onAskedForm(Object.keys(VIEW_OF_STEP), (code) => open(code, String(route.query.door ?? '')))
const isOwed = computed((): boolean => props.page.homes.some((home) => home.owed_fen))
watch([chosen, waiting, viewOfCheck], ([, , check], [, , checkBefore]) => {
  const isDone = chosen.value === 'checks' ? !waiting.value.length : chosen.value === checkBefore && !check
  if (isDone) chosen.value = undefined
})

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
    <template #crumb><RouterLink to="/lifts">加装电梯</RouterLink> / {{ plan.title }}</template>
    <LiftPapers :id="id" :plan="plan" />
    <LiftMenu ref="menu" :page="page" @changed="changed" @requested="chosen = 'settlement'" />
  </PageHead>
  <LiftWay
    :page="page"
    :is-quiet="view !== 'homes' || next?.code === 'check_account'"
    @sign="menu?.sign()"
    @changed="changed"
  >
    <button
      v-if="viewOfCheck && !next?.allowed && view !== viewOfCheck && view !== 'payments'"
      @click="chosen = viewOfCheck"
    >
      查看
    </button>
  </LiftWay>
  <PayAccount :purpose="{ type: 'lift', id }" @changed="changed" />
  <DoubtList :plan-id="id" @changed="changed" />
  <div v-if="view === 'homes'" class="cols">
    <LiftHomes :homes="page.homes" :page="page" :objections="objections" @changed="changed">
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
      <button v-if="isOwed" @click="open('collect_payments')"><LineIcon name="banknote" /> 登记交款</button>
    </LiftHomes>
    <div class="stack">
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
      <LiftMoney :page="page" @settle="chosen = 'settlement'" />
      <PhoneOffer
        v-if="next && plan.status === 'open'"
        :estate-id="plan.estate_id"
        :scope="{ type: 'unit', id: plan.unit_id }"
      />
      <p class="links">
        <button v-if="page.outside_records" class="link" @click="chosen = 'records'">线下登记，未经本系统计票</button>
        <RouterLink v-if="page.vote_statuses[id]" :to="'/motions/' + plan.motion_id">查看表决</RouterLink>
        <FileLinks :paths="listDrawingPaths(plan, plan.drawing_ids)" words="查看图纸" />
        <button class="link" @click="chosen = 'terms'">方案详情</button>
        <button v-if="plan.status === 'open'" class="link" @click="chosen = 'steps'">
          <LineIcon name="list-ordered" /> 全部 {{ page.steps.items.length }} 步手续
        </button>
      </p>
    </div>
  </div>
  <div v-else class="stack">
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
      <VoucherChecks :purpose-id="id" @checked="changed" />
    </template>
    <LiftPayments v-else-if="view === 'payments'" :page="page" :first-door="firstDoor" @changed="changed" />
    <template v-else-if="view === 'terms'">
      <section class="card">
        <h2>{{ plan.title }}，第 {{ plan.version }} 版</h2>
        <p>{{ [`分摊方式：${CODES.share_mode[plan.sharing.mode]}`, ...describeWorks(plan)].join('；') }}</p>
        <p v-for="(clause, i) in plan.clauses" :key="i">补充条款 {{ i + 1 }}：{{ clause }}</p>
      </section>
      <LiftHomes :homes="page.homes" :page="page" is-full @changed="changed" />
    </template>
    <LiftSettlement v-else-if="view === 'settlement'" :plan-id="id" :name="plan.unit" @changed="changed" />
    <LiftObjections v-else-if="view === 'objections'" :page="page" :objections="objections" @changed="changed" />
    <LiftSteps v-else-if="view === 'steps'" :id="id" :steps="page.steps.items" @changed="changed" />
    <OutsideRecords
      v-else-if="page.outside_records"
      :estate-id="plan.estate_id"
      :records="page.outside_records"
      @changed="changed"
    />
  </div>
</template>

<style scoped>
.cols {
  grid-template-columns: minmax(0, 1fr) 380px;
  margin-top: 0;
}
.stack {
  gap: 10px;
}
.stack :deep(.card:not(.flat)) {
  padding: 12px 20px;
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
