<script setup lang="ts">
import { reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import FormDialog from '../parts/FormDialog.vue'
import YuanField from '../parts/YuanField.vue'
import { CODES } from '../words'
import { termsOf, type Terms } from './terms'

// What the ledger holds of a project. asked: the gap that it was opened for.
const props = defineProps<{ project: Schema['StaffProjectBody']; asked?: string }>()
const emit = defineEmits<{ close: []; stored: [] }>()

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

async function store() {
  const params = { path: { id: props.project.id } }
  const given = Object.fromEntries(Object.entries(dates).map(([name, { planned, actual }]) => [name, { ...(planned && { planned }), ...(actual && { actual }) }]))
  const money_fen = Object.fromEntries(Object.entries(money).filter(([, fen]) => fen > 0))
  const body: Terms = {
    ...termsOf(props.project), ...form, money_fen, dates: { ...(props.project.dates as object), ...given },
    works: works.value.filter((w) => w.item.trim()).map(({ quantity, ...w }) => ({ ...w, quantity_hundredths: Math.round(quantity * 100) })),
  }
  await want(api.PUT('/api/v1/staff/projects/{id}', { params, body }))
  emit('stored')
}
const typed = { form, money, dates, works }
</script>

<template>
  <FormDialog title="项目台账" deed="保存" :keep="typed" :run="store" @close="$emit('close')">
    <label>责任单位<input v-model="form.responsible_unit" :required="asked === 'responsible'" maxlength="100" /></label>
    <label>责任人<input v-model="form.responsible_person" :required="asked === 'responsible'" maxlength="50" /></label>
    <label>设计单位<input v-model="form.designer" maxlength="100" /></label>
    <label>施工单位<input v-model="form.contractor" :required="asked === 'contractor'" maxlength="100" /></label>
    <label>施工现场电话（向居民公开）<input v-model.trim="form.contractor_telephone" type="tel" maxlength="40" /></label>
    <label>监理单位<input v-model="form.supervisor" maxlength="100" /></label>
    <YuanField v-model="form.total_fen" label="总投资" />
    <details class="w" :open="asked === 'budget'">
      <summary>资金来源，合计要等于总投资</summary>
      <div class="form"><YuanField v-for="(words, source) in MONEY" :key="source" v-model="money[source]!" :label="words" /></div>
    </details>
    <details class="w" :open="asked === 'works'">
      <summary>改造内容 {{ works.length }} 项</summary>
      <p v-for="(w, i) in works" :key="i" class="work">
        <select v-model="w.class" class="in" aria-label="类别"><option v-for="(words, c) in CLASSES" :key="c" :value="c">{{ words }}</option></select><input v-model="w.item" class="in" aria-label="内容" placeholder="例如：屋面防水" maxlength="100" />
        <input v-model.number="w.quantity" class="in" type="number" min="0" step="0.01" aria-label="数量" /><input v-model="w.unit" class="in" aria-label="单位" placeholder="平方米" maxlength="16" />
        <button type="button" class="link" :aria-label="'删除：' + w.item" @click="works.splice(i, 1)">删除</button>
      </p>
      <button type="button" class="link" @click="addWork">增加一项</button>
    </details>
    <template v-for="(words, name) in DATES" :key="name">
      <label>计划{{ words }}<input v-model="dates[name]!.planned" type="date" /></label>
      <label>实际{{ words }}<input v-model="dates[name]!.actual" type="date" /></label>
    </template>
  </FormDialog>
</template>

<style scoped>
summary { cursor: pointer; color: var(--brand); }
.work { display: grid; grid-template-columns: 90px 1fr 90px 80px auto; gap: 6px; }
</style>
