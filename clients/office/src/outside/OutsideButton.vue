<script setup lang="ts">
import { computed, reactive, shallowRef, watch } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import EndingButton from '../endings/EndingButton.vue'
import type { Ending, EndingFields } from '../endings/endings'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import HundredthsInput from '../parts/HundredthsInput.vue'
import type { WayOwner } from '../way/errand'
import { CODES, dateOf } from '../words'

// The one form for what was done without Gongdi, in an estate or for a lift.
type Kind = Schema['OutsideRecordBody']['kind']
type Total = { heads?: number; area?: number }
const {
  owner,
  kind = undefined,
  words = '已在线下办过',
} = defineProps<{ owner: WayOwner; kind?: Kind; words?: string }>()

const CIVIL_CODE_FROM = '2021-01-01'
const kinds: Kind[] = owner.unitId
  ? ['lift', 'publicity']
  : ['willingness', 'publicity', 'scheme', 'satisfaction', 'manager']

const newForm = () => ({
  kind,
  began_on: '',
  ended_on: '',
  organiser: '',
  company: '',
  special: undefined as boolean | undefined,
  stated_failed: undefined as boolean | undefined,
  roll: {} as Total,
  participating: {} as Total,
  agree: {} as Total,
})
const form = reactive(newForm())

const hasTotals = computed((): boolean => !!form.kind && form.kind !== 'publicity')
const isOwnersVote = computed((): boolean => ['scheme', 'lift', 'manager'].includes(form.kind ?? ''))
const isOldVote = computed((): boolean => isOwnersVote.value && !!form.ended_on && form.ended_on < CIVIL_CODE_FROM)
const totals = computed(() => ({
  roll: '总',
  participating: '参与',
  agree: form.kind === 'satisfaction' ? '满意' : '同意',
}))

const scope = computed(() => ({ type: owner.unitId ? 'unit' : 'estate', id: owner.unitId ?? owner.id }) as const)

const register = shallowRef<Schema['StaffProposedRoll']>()
const loadRegister = useAction(async () => {
  register.value = await want(api.GET('/api/v1/staff/outside-records/roll', { params: { query: scope.value } }))
})
const proposed = computed((): Total => {
  if (!register.value) return {}
  const { homes, dwellings, area_m2: area } = register.value
  return { heads: isOwnersVote.value ? homes : dwellings, area: area && Math.round(area * 100) }
})
// What the clerk has typed stays.
watch(proposed, (now, before) => {
  for (const total of ['heads', 'area'] as const) {
    if (!form.roll[total] || form.roll[total] === before[total]) form.roll[total] = now[total]
  }
})

function open(): void {
  Object.assign(form, newForm())
  register.value = undefined
  void loadRegister.run()
}

function toCount({ heads, area }: Total): Schema['StaffRecordedCount'] | undefined {
  return hasTotals.value ? { heads: heads!, area_m2: isOwnersVote.value ? area! / 100 : undefined } : undefined
}

function send({ file_ids }: EndingFields, dry_run: boolean): Promise<Ending> {
  const body: Schema['StaffRecordRequest'] = {
    ...form,
    kind: form.kind!,
    scope: scope.value,
    lift_plan_id: owner.unitId && owner.id,
    company: form.kind === 'manager' ? form.company : undefined,
    stated_failed: isOldVote.value && form.stated_failed,
    roll: toCount(form.roll),
    participating: toCount(form.participating),
    agree: toCount(form.agree),
    file_ids: file_ids!,
  }
  return want(api.POST('/api/v1/staff/outside-records', { params: { query: { dry_run } }, body }))
}
</script>

<template>
  <EndingButton
    :words="words"
    :title="'线下登记：' + owner.name"
    papers="原件的扫描件或照片（居民看不到）"
    papers-required
    previews-papers
    :leaves-preview="!!owner.unitId"
    without-reason
    :keep="form"
    :keep-for="kind"
    :send="send"
    @open="open"
  >
    <p class="w soft">照原件填写真实的日期和数字。须另一名工作人员复核，两人中有一名来自街道。</p>
    <label>
      办过的事
      <select v-model="form.kind" required>
        <option v-for="code in kinds" :key="code" :value="code">{{ CODES.outside_kind[code] }}</option>
      </select>
    </label>
    <label
      >组织单位<input v-model="form.organiser" required maxlength="100" placeholder="写单位，不写个人姓名"
    /></label>
    <DateField v-model="form.began_on" label="开始日期" :max="dateOf()" required />
    <DateField v-model="form.ended_on" label="结束日期" :min="form.began_on" :max="dateOf()" required />
    <label v-if="form.kind === 'manager'" class="w"
      >选聘的物业公司<input v-model="form.company" required maxlength="100"
    /></label>
    <label v-if="isOldVote" class="w">
      原件上的结论（2021年以前适用《物权法》）
      <select v-model="form.stated_failed" required>
        <option :value="false">通过</option>
        <option :value="true">未通过</option>
      </select>
    </label>
    <label v-else-if="form.kind === 'scheme'" class="w">
      表决规则
      <select v-model="form.special" required>
        <option :value="false">一般事项，过半数同意</option>
        <option :value="true">涉及改建、重建，四分之三以上同意</option>
      </select>
    </label>
    <div v-if="hasTotals" class="w form totals">
      <label v-for="(name, total) in totals" :key="total">
        {{ name }}户数<input v-model.number="form[total].heads" type="number" min="0" max="1000000" required />
      </label>
      <template v-if="isOwnersVote">
        <label v-for="(name, total) in totals" :key="total">
          {{ name }}面积（㎡）<HundredthsInput v-model="form[total].area" unit="㎡" required />
        </label>
      </template>
      <p v-if="register" class="w hint">
        总数按现在的名册填入，与原件不同的请按原件改。{{
          isOwnersVote && !proposed.area ? '名册的面积不全，请照原件填。' : ''
        }}
      </p>
      <ActionNote class="w" :refused="loadRegister.refused.value" />
    </div>
  </EndingButton>
</template>

<style scoped>
.form.totals {
  grid-template-columns: repeat(3, minmax(0, 1fr));
}
</style>
