<script setup lang="ts">
import { computed, reactive, ref, watch, watchEffect } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { writeTo } from '../drafts/useEdit'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import HundredthsInput from '../parts/HundredthsInput.vue'
import YuanField from '../parts/YuanField.vue'
import HomeField from '../registry/HomeField.vue'
import { CODES, dateOf, day, yuan } from '../words'
import { describePerson, listPeople } from './payers'
import { PLEDGE_WORDS, recordBalance, SOURCES, type Ground, type Pledge, type Purpose, type Source } from './purpose'

// A pledge that somebody handed in at the office. With subsidyFen it begins as a lift's subsidy of that sum.
const props = defineProps<{ purpose: Purpose; estateId: string; subsidyFen?: number }>()
const emit = defineEmits<{ close: []; stored: [pledge: Pledge] }>()
type Contributor = Schema['ContributorBody']['type']
type Kind = NonNullable<Schema['StaffPledgeBody']['offer']>
type Way = Source | Kind
const isSubsidy = props.subsidyFen !== undefined
const form = reactive({ amount_fen: props.subsidyFen ?? 0, source: 'cash' as Way, due_on: '', note: '' })
const type = ref<Contributor>(isSubsidy ? 'treasury' : 'household')
const name = ref('')
const home = ref('')
const door = ref('')
const ground = ref<Ground>()

const isKind = (way: Way): way is Kind => way in CODES.offer
const needsNoPrice = computed(() => isKind(form.source))
const sources = computed<Way[]>(() => {
  const inKind: Way[] = props.purpose.type === 'estate' ? ['labour', 'goods'] : ['in_kind']
  if (type.value === 'treasury') return ['fiscal']
  if (type.value === 'all_owners') return ['common_income']
  if (type.value !== 'household') return [type.value, 'donation', ...inKind]
  return ['cash', ...(props.purpose.type === 'lift' ? ['hpf' as const] : []), 'maintenance_fund', 'donation', ...inKind]
})
watchEffect(() => (form.source = sources.value[0]!))

const joining = useQuery(async () => {
  if (props.purpose.type !== 'lift') return []
  const plan = await want(api.GET('/api/v1/staff/lift-plans/{id}', { params: { path: { id: props.purpose.id } } }))
  return plan.shares.filter((share) => share.joins)
})
const fund = useQuery(async () => {
  if (form.source !== 'maintenance_fund' || !home.value) return undefined
  return want(api.GET('/api/v1/staff/properties/{id}/maintenance-fund', { params: { path: { id: home.value } } }))
})
const isGift = computed(
  () =>
    type.value === 'household' &&
    (props.purpose.type === 'lift' ? form.source === 'donation' : form.source !== 'maintenance_fund'),
)
const people = useQuery(async () => (isGift.value && home.value ? listPeople(home.value) : []))
const giver = ref('')
watch([home, isGift], () => (giver.value = ''))
const lacksBalance = computed(() => fund.data.value?.balance_fen === null)
const balance = reactive({ fen: undefined as number | undefined, as_of: dateOf() })

async function store() {
  if (lacksBalance.value) {
    await recordBalance(writeTo(fund.data.value!), home.value, balance.fen!, balance.as_of)
    await fund.refresh()
  }
  const who = type.value === 'household' ? { property_id: home.value } : { name: name.value.trim() || undefined }
  const body = {
    ...(isKind(form.source) ? { source: 'in_kind' as const, offer: form.source } : { source: form.source }),
    amount_fen: form.amount_fen,
    note: form.note.trim() || undefined,
    due_on: form.due_on || undefined,
    ground: type.value === 'treasury' ? ground.value : undefined,
    contributor: { type: type.value, ...who },
    giver_id: giver.value || undefined,
    purpose: props.purpose,
  }
  emit('stored', await want(api.POST('/api/v1/staff/pledges', { body })))
}
const typed = { form, type, name, door, home, giver, ground, balance }
</script>

<template>
  <FormDialog :title="'登记' + (isSubsidy ? '补贴' : PLEDGE_WORDS[purpose.type])" :deed="isSubsidy ? '下一步' : '登记'" :keep="typed" :run="store" @close="$emit('close')">
    <label v-if="!isSubsidy" class="w">
      出资人
      <select v-model="type">
        <option v-for="(words, code) in CODES.contributor" :key="code" :value="code">{{ words }}</option>
      </select>
    </label>
    <label v-if="type !== 'household'">单位名称<input v-model="name" maxlength="100" /></label>
    <HomeField v-else-if="purpose.type === 'estate'" v-model="home" v-model:door="door" :estate-id="estateId" />
    <label v-else class="w">
      房屋
      <select v-model="home" required>
        <option value="" disabled>请选择</option>
        <option v-for="h in joining.data.value" :key="h.property_id" :value="h.property_id">
          {{ h.label }}，应出 {{ yuan(h.share_fen + (h.back_fen ?? 0)) }} 元
        </option>
      </select>
    </label>
    <label>
      出资方式
      <select v-model="form.source">
        <option v-for="source in sources" :key="source" :value="source">{{ isKind(source) ? CODES.offer[source] : SOURCES[source] }}</option>
      </select>
    </label>
    <YuanField v-model="form.amount_fen" :label="needsNoPrice ? '折价，选填' : '金额'" :required="!needsNoPrice" />
    <label v-if="purpose.type === 'estate'" class="w">
      {{ needsNoPrice ? '出什么' : '说明' }}
      <input v-model="form.note" maxlength="200" :required="needsNoPrice && !form.amount_fen" />
    </label>
    <label v-if="(people.data.value?.length ?? 0) > 1">
      记在谁名下
      <select v-model="giver">
        <option value="">全体现产权人</option>
        <option v-for="p in people.data.value" :key="p.id" :value="p.id">{{ describePerson(p) }}</option>
      </select>
    </label>
    <label v-if="type === 'treasury'">
      财政出资依据
      <select v-model="ground" required>
        <option v-for="(words, code) in CODES.fiscal_ground" :key="code" :value="code">{{ words }}</option>
      </select>
    </label>
    <template v-if="lacksBalance">
      <p class="told w">本户的维修资金余额尚未登记，请对照维修资金对账单填写。</p>
      <label>账面余额（元）<HundredthsInput v-model="balance.fen" unit="元" required /></label>
      <DateField v-model="balance.as_of" label="对账日期" :max="dateOf()" required />
    </template>
    <p v-else-if="fund.data.value" class="hint w">
      本户维修资金余额 {{ yuan(fund.data.value.balance_fen!) }} 元（{{ day(fund.data.value.as_of!) }}对账）。
    </p>
    <p v-if="form.source === 'maintenance_fund'" class="hint w">登记到账前，须经业主表决同意使用维修资金。</p>
    <DateField v-if="!isSubsidy" v-model="form.due_on" label="交款期限" />
  </FormDialog>
</template>
