<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { allPages, api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { asRefusal } from '../api/refusal'
import DoubtList from '../doubts/DoubtList.vue'
import EntryWarnings from '../doubts/EntryWarnings.vue'
import { endingsVersion } from '../endings/endings'
import OutsideButton from '../outside/OutsideButton.vue'
import OutsideRecords from '../outside/OutsideRecords.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import FileLinks from '../parts/FileLinks.vue'
import LoadState from '../parts/LoadState.vue'
import MenuButton from '../parts/MenuButton.vue'
import PageHead from '../parts/PageHead.vue'
import StairwellShares from '../parts/StairwellShares.vue'
import { newLiftOwner } from '../way/errand'
import { CODES, yuan } from '../words'
import AgreementNote from './AgreementNote.vue'
import BuyInDialog from './BuyInDialog.vue'
import HearingList from './HearingList.vue'
import LiftObjections from './LiftObjections.vue'
import LiftPapers from './LiftPapers.vue'
import LiftRevision from './LiftRevision.vue'
import LiftSettlement from './LiftSettlement.vue'
import LiftSteps from './LiftSteps.vue'
import LiftVote from './LiftVote.vue'
import LiftWay from './LiftWay.vue'
import SignatureChecks from './SignatureChecks.vue'
import SignatureForm from './SignatureForm.vue'
import VoucherChecks from '../funds/VoucherChecks.vue'
import LiftHomes from './LiftHomes.vue'
import LiftIntents from './LiftIntents.vue'
import type { Scans } from './signatures'
import { listDrawingPaths } from './terms'

// A stairwell's variants side by side; the one in force or voted on leads, unless the address names another.
const props = defineProps<{ unit: string }>()
const route = useRoute()
const router = useRouter()
const askedPlan = computed(() => route.query.plan)
const page = useQuery(async () => {
  const asked = askedPlan.value
  const { items } = await want(allPages.GET('/api/v1/staff/lift-plans', { params: { query: { unit_id: props.unit } } }))
  const open = items.filter((p) => p.status === 'open').sort((a, b) => Number(!!b.motion_id) - Number(!!a.motion_id))
  const withdrawn = items.filter((p) => p.status !== 'open').reverse()
  let chosen = items.find((p) => p.id === asked) ?? open[0] ?? withdrawn[0]
  if (!chosen) return null
  const read = (id: string) => want(api.GET('/api/v1/staff/lift-plans/{id}/page', { params: { path: { id } } }))
  let whole = await read(chosen.id)
  if (!asked && whole.way.leading_plan_id !== chosen.id) whole = await read(whole.way.leading_plan_id)
  const id = whole.plan.id!
  chosen = items.find((p) => p.id === id) ?? chosen
  const variants = open.flatMap((listed) => {
    const i = whole.variants.items.findIndex((v) => v.id === listed.id)
    return i < 0 ? [] : [{ listed, plan: whole.variants.items[i]!, state: whole.variant_agreements[i]! }]
  })
  if (withdrawn.includes(chosen)) variants.unshift({ listed: chosen, plan: whole.plan, state: whole.agreement })
  const votes = whole.vote_statuses as Record<string, string>
  return { id, records: whole.outside_records, way: whole.way, variants, votes, withdrawn: withdrawn.filter((p) => p !== chosen), sheets: whole.waiting_sheets, changes: whole.registry_changes, steps: whole.steps.items, hearings: whole.hearings.items, objections: whole.objections, scans: whole.scans as Scans }
})
const variants = computed(() => page.data.value?.variants ?? [])
const first = computed(() => variants.value.find((v) => v.listed.id === page.data.value?.id))
const most = computed(() => Math.max(0, ...variants.value.flatMap(({ state }) => state.homes.map((h) => h.share_fen))))
const estateOfUnit = ref<string>()
const signing = ref(false)
const buyingIn = ref(false)
const outside = computed(() => first.value?.state.homes.filter((home) => !home.joins) ?? [])
const voted = ref<Schema['StaffLiftListBody']>()
const dropped = ref<Schema['StaffLiftListBody']>()

const sheetsOf = (id: string) => page.data.value!.sheets.filter((sheet) => sheet.plan_id === id)
const voteOf = (id: string) => page.data.value!.votes[id]
const UNDECIDED: Record<string, string> = { draft: '表决待发布', scheduled: '表决未开始', cancelled: '表决已取消' }
const checks = ref<InstanceType<typeof VoucherChecks>>()
const settlement = ref<InstanceType<typeof LiftSettlement>>()
const moneyChanged = () => Promise.all([page.refresh(), checks.value?.refresh()])
const voucherChecked = () => Promise.all([page.refresh(), settlement.value?.refresh()])
const warnings = ref<string[]>([])
function showEntered(found: string[]): Promise<void> {
  warnings.value = found
  if (found.length) endingsVersion.value++
  return page.refresh()
}
async function withdraw(reason: string) {
  const { id } = dropped.value!
  try {
    await want(api.POST('/api/v1/staff/lift-plans/{id}/withdraw', { params: { path: { id } }, body: { reason } }))
  } catch (error) {
    if (asRefusal(error).code !== 'second_person_needed') throw error
    await router.replace({ query: { plan: id } }) // where the request is shown
  }
  await settlement.value?.refresh()
  await page.refresh()
}
</script>

<template>
  <LoadState :data="page.data.value" :failed="page.failed.value" thing="这个单元的方案" @again="page.refresh">
    <template v-if="!first">
      <PageHead title="加装电梯" :estate-id="estateOfUnit"><RouterLink class="button go" :to="'/lifts/new?unit=' + unit">新建方案</RouterLink></PageHead>
      <div class="card empty"><p>本单元暂无方案。先了解各户意向，再点“新建方案”测算各户出资。</p></div>
    </template>
    <template v-else>
      <PageHead :title="first.listed.unit + '加装电梯'" :estate-id="first.plan.estate_id">
        <template #crumb><RouterLink to="/lifts">加装电梯</RouterLink> / {{ first.plan.title }}</template>
        <RouterLink class="button" :to="'/funds/lift/' + first.listed.id">查看收支</RouterLink>
        <LiftPapers :id="first.listed.id" :plan="first.plan" />
        <MenuButton words="更多">
          <RouterLink class="button" :to="'/lifts/new?unit=' + unit">新增方案</RouterLink>
          <template v-if="first.plan.status === 'open'">
            <RouterLink class="button" :to="'/notices/new?lift=' + first.listed.id">起草方案公示</RouterLink>
            <OutsideButton :owner="newLiftOwner(first.listed.id, unit, first.listed.unit + '电梯')" words="线下登记" @done="page.refresh" />
            <button v-if="outside.length && !first.state.other_in_force" @click="buyingIn = true">住户后加入</button>
          </template>
        </MenuButton>
      </PageHead>
      <LiftWay :key="'way' + first.listed.id" :plan="first.listed" :way="page.data.value!.way" :steps="page.data.value!.steps" @sign="signing = true" @changed="page.refresh" />
      <DoubtList :plan-id="first.listed.id" @changed="voucherChecked" />
      <LiftRevision v-for="{ plan } in variants" :key="plan.id" :plan="plan" data-check="check_revision" @decided="page.refresh" />
      <template v-for="{ listed, plan } in variants" :key="listed.id">
        <SignatureChecks v-for="sheet in sheetsOf(listed.id)" :key="sheet.id" :plan="plan" :sheet="sheet" data-check="check_signatures" @decided="page.refresh" />
      </template>
      <VoucherChecks ref="checks" :purpose-id="first.listed.id" data-check="check_vouchers" @checked="voucherChecked" />
      <LiftSettlement ref="settlement" :key="'money' + first.listed.id" :plan-id="first.listed.id" :name="first.listed.unit" @changed="moneyChanged" />
      <OutsideRecords v-if="page.data.value!.records" class="records" :estate-id="first.plan.estate_id!" :records="page.data.value!.records" @changed="voucherChecked" />
      <LiftObjections :cases="page.data.value!.objections" />
      <div class="variants">
        <section v-for="{ listed, plan, state } in variants" :key="listed.id" class="card" :class="{ chosen: listed.id === first.listed.id }">
          <h2>{{ listed.title }} <small v-if="plan.status !== 'open'" class="tag none">已撤回</small><small v-else-if="state.outside_record_id" class="tag none">线下登记，未经本系统计票</small><small v-else-if="voteOf(listed.id)" class="tag" :class="state.verdict === 'passed' ? 'done' : 'wait'">{{ UNDECIDED[voteOf(listed.id)!] ?? CODES.decision_ended[state.verdict] ?? CODES.outcome[state.verdict] ?? '正在表决' }}</small></h2>
          <div v-if="page.data.value!.changes[listed.id]?.length" class="told outdated">
            <p v-for="d in page.data.value!.changes[listed.id]" :key="d.property_id"><b>{{ d.label }}</b>　{{ d.message }}。</p>
            <p>要按现在的名册分摊，请点“修改方案”保存新的一版。</p>
          </div>
          <p v-for="w in plan.warnings" :key="w.message" class="told outdated">{{ plan.revision ? '待复核的修改中，' : '' }}{{ w.message }}。</p>
          <AgreementNote v-if="plan.status === 'open'" :plan="plan" :state="state" @changed="page.refresh" />
          <StairwellShares :homes="state.homes" :most="most" :plain="!listed.motion_id && !state.outside_record_id" />
          <p v-if="plan.status === 'open'" class="deeds">
            <RouterLink v-if="listed.id !== first.listed.id" :to="{ query: { plan: listed.id } }" :aria-label="'办理此方案：' + listed.title">办理此方案</RouterLink>
            <RouterLink v-if="voteOf(listed.id)" :to="'/motions/' + listed.motion_id">查看表决</RouterLink> <button v-if="!voteOf(listed.id) || ['not_passed', 'annulled', 'replaced'].includes(state.verdict)" class="link" @click="voted = listed">关联表决</button>
            <FileLinks :paths="listDrawingPaths(plan, plan.drawing_ids)" words="查看图纸" />
            <RouterLink :to="`/lifts/plans/${listed.id}`">修改方案</RouterLink><button class="link" @click="dropped = listed">撤回</button>
          </p>
        </section>
      </div>
      <p class="hint">每户出资，单位：元。已签协议（深色）{{ first.state.signed }} 户，未签 {{ first.state.paying - first.state.signed }} 户。总价 {{ yuan(first.listed.cost_fen) }} 元，{{ first.listed.subsidy_fen ? `补贴 ${yuan(first.listed.subsidy_fen)} 元` : '未计补贴' }}，各户共出 {{ yuan(first.listed.to_share_fen) }} 元。</p>
      <p v-if="page.data.value!.withdrawn.length" class="hint deeds">已撤回的方案：<RouterLink v-for="p in page.data.value!.withdrawn" :key="p.id" :to="{ query: { plan: p.id } }">{{ p.title }}</RouterLink></p>
      <LiftHomes :id="first.listed.id" :key="'homes' + first.listed.id" :plan="first.plan" :state="first.state" :scans="page.data.value!.scans" @sign="signing = true" />
      <LiftSteps v-if="first.plan.status === 'open'" :id="first.listed.id" :key="'steps' + first.listed.id" :steps="page.data.value!.steps" @changed="page.refresh" />
      <HearingList v-if="first.plan.status === 'open'" :id="first.listed.id" :key="'hearings' + first.listed.id" :homes="first.state.homes" :hearings="page.data.value!.hearings" @changed="page.refresh" />
      <SignatureForm v-if="signing" :plan-id="first.listed.id" :state="first.state" @close="signing = false" @stored="showEntered" />
      <EntryWarnings v-model="warnings" />
      <BuyInDialog v-if="buyingIn" :plan-id="first.listed.id" :outside="outside" @close="buyingIn = false" @proposed="page.refresh" />
      <LiftVote v-if="voted" :plan="voted" @close="voted = undefined" @named="page.refresh" />
      <DeedDialog v-if="dropped" title="撤回这个方案？" deed="撤回" stay="不撤回" reason="撤回的原因，各户会看到" :run="withdraw" @close="dropped = undefined"><p>{{ dropped.unit }}，{{ dropped.title }}。签过的字不再有效。已经收了钱的，另一位同事确认后才撤回。</p></DeedDialog>
    </template>
    <LiftIntents :unit="unit" @placed="estateOfUnit = $event" />
  </LoadState>
</template>

<style scoped>
.records { margin-bottom: 16px; }
.variants { display: grid; grid-auto-flow: column; grid-auto-columns: minmax(420px, 1fr); gap: 16px; overflow-x: auto; padding: 2px; }
.card + .variants { margin-top: 16px; }
.variants .card { margin: 0; }
.outdated { margin-bottom: 12px; }
.chosen { outline: 2px solid var(--brand); }
.deeds { display: flex; flex-wrap: wrap; gap: 0 16px; margin-top: 14px; }
.hint { margin-bottom: 16px; }
</style>
