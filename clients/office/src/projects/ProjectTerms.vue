<script setup lang="ts">
import { reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import DateField from '../parts/DateField.vue'
import YuanField from '../parts/YuanField.vue'
import { CODES } from '../words'
import StepDialog from './StepDialog.vue'
import { termsOf, type Terms } from './terms'

// What the ledger holds of a project. asked: the gap that it was opened for, works or budget; it then shows only that.
const props = defineProps<{ project: Schema['StaffProjectBody']; asked?: string }>()

const form = reactive({
  total_fen: props.project.total_fen, responsible_unit: props.project.responsible_unit ?? '', responsible_person: props.project.responsible_person ?? '',
  contractor: props.project.contractor ?? '', designer: props.project.designer ?? '', supervisor: props.project.supervisor ?? '',
  contractor_telephone: props.project.contractor_telephone ?? '',
})
const MONEY = CODES.invested_source
const money = reactive<Record<string, number>>(Object.fromEntries(Object.keys(MONEY).map((source) => [source, (props.project.money_fen as Record<string, number>)[source] ?? 0])))
const DATES = { started: CODES.milestone.started!, finished: CODES.milestone.finished! }
type Milestone = { planned?: string; actual?: string }
const dates = reactive<Record<string, Milestone>>(Object.fromEntries(Object.keys(DATES).map((name) => [name, { ...(props.project.dates as Record<string, Milestone>)[name] }])))

const CLASSES = CODES.work_class
const works = ref((props.project.works ?? []).map((w) => ({ ...w, quantity: w.quantity_hundredths / 100 })))
const addWork = () => works.value.push({ class: 'basic', item: '', unit: '', quantity_hundredths: 0, quantity: 0 })

if (props.asked === 'works' && !works.value.length) addWork()

async function store() {
  const params = { path: { id: props.project.id } }
  const given = Object.fromEntries(Object.entries(dates).map(([name, { planned, actual }]) => [name, { ...(planned && { planned }), ...(actual && { actual }) }]))
  const money_fen = Object.fromEntries(Object.entries(money).filter(([, fen]) => fen > 0))
  const body: Terms = {
    ...termsOf(props.project), ...form, money_fen, dates: { ...(props.project.dates as object), ...given },
    works: works.value.filter((w) => w.item.trim()).map(({ quantity, ...w }) => ({ ...w, quantity_hundredths: Math.round(quantity * 100) })),
  }
  await want(api.PUT('/api/v1/staff/projects/{id}', { params, body }))
}
const typed = { form, money, dates, works }
</script>

<template>
  <StepDialog :title="asked === 'works' ? '改造内容' : asked ? '总投资和资金来源' : '项目台账'" deed="保存" :keep="typed" :run="store" :completion="project.completion" :supplies="asked ? [asked] : []">
    <template v-if="!asked">
      <label>责任单位<input v-model="form.responsible_unit" maxlength="100" /></label>
      <label>责任人<input v-model="form.responsible_person" maxlength="50" /></label>
      <label>设计单位<input v-model="form.designer" maxlength="100" /></label>
      <label>施工单位<input v-model="form.contractor" maxlength="100" /></label>
      <label>施工现场电话（向居民公开）<input v-model.trim="form.contractor_telephone" type="tel" maxlength="40" /></label>
      <label>监理单位<input v-model="form.supervisor" maxlength="100" /></label>
    </template>
    <template v-if="asked !== 'works'">
      <p v-if="project.zone_budget?.total_fen" class="w told">这里只填本小区单独的投资。片区共用的投资和来源，在“更多”的“片区”里填写。</p>
      <YuanField v-model="form.total_fen" label="总投资" :required="!!asked" />
      <details class="w" :open="!!asked">
        <summary>资金来源，合计要等于总投资</summary>
        <div class="form"><YuanField v-for="(words, source) in MONEY" :key="source" v-model="money[source]!" :label="words" /></div>
      </details>
    </template>
    <details v-if="asked !== 'budget'" class="w" :open="!!asked">
      <summary>改造内容 {{ works.length }} 项</summary>
      <p v-for="(w, i) in works" :key="i" class="work">
        <select v-model="w.class" class="in" aria-label="类别"><option v-for="(words, c) in CLASSES" :key="c" :value="c">{{ words }}</option></select><input v-model="w.item" class="in" aria-label="内容" placeholder="例如：屋面防水" :required="!!asked" maxlength="100" />
        <input v-model.number="w.quantity" class="in" type="number" min="0" step="0.01" aria-label="数量" /><input v-model="w.unit" class="in" aria-label="单位" placeholder="平方米" maxlength="16" />
        <button type="button" class="link" :aria-label="'删除：' + w.item" @click="works.splice(i, 1)">删除</button>
      </p>
      <button type="button" class="link" @click="addWork">增加一项</button>
    </details>
    <template v-for="(words, name) in asked ? {} : DATES" :key="name">
      <DateField v-model="dates[name]!.planned" :label="'计划' + words" />
      <DateField v-model="dates[name]!.actual" :label="'实际' + words" />
    </template>
  </StepDialog>
</template>

<style scoped>
summary { cursor: pointer; color: var(--brand); }
.work { display: grid; grid-template-columns: 90px 1fr 90px 80px auto; gap: 6px; }
</style>
