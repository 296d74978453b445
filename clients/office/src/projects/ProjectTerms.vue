<script setup lang="ts">
import type { Schema } from '../api/client'
import DateField from '../parts/DateField.vue'
import YuanField from '../parts/YuanField.vue'
import { CODES } from '../words'
import { daysOf, moneyOf, nameDone, toDates, useProjectEdit } from './edit'
import StepDialog from './StepDialog.vue'
import { changeTerms } from './writes'

// What the ledger holds of a project. asked: the gap that it was opened for, works or budget; it then shows only that.
const props = defineProps<{ project: Schema['StaffProjectBody']; asked?: string }>()

const MONEY = CODES.invested_source
const DATES = ['started', 'finished']
const CLASSES = CODES.work_class

const edit = useProjectEdit(
  () => props.project,
  (project) => ({
    total_fen: project.total_fen,
    responsible_unit: project.responsible_unit ?? '',
    responsible_person: project.responsible_person ?? '',
    contractor: project.contractor ?? '',
    designer: project.designer ?? '',
    supervisor: project.supervisor ?? '',
    contractor_telephone: project.contractor_telephone ?? '',
    money_fen: moneyOf(project.money_fen),
    days: daysOf(project, DATES),
    // The id lets two clerks change different lines.
    works: project.works.map(({ class: kind, item, unit, quantity_hundredths }, i) => (
      { id: nameDone(project.works, i), class: kind, item, unit, quantity: quantity_hundredths / 100 }
    )),
  }),
)
const { form } = edit
const addWork = () => form.works.push({ id: '', class: 'basic', item: '', unit: '', quantity: 0 })

if (props.asked === 'works' && !form.works.length) addWork()

const opened = edit.record.works
const findWork = (works: typeof opened, id: string) => works.find((_, i) => nameDone(works, i) === id)

function readWork({ id, quantity, ...typed }: (typeof form.works)[number]) {
  const stored = findWork(edit.record.works, id) ?? findWork(opened, id) // a colleague may have renamed the line
  return { ...stored, ...typed, quantity_hundredths: Math.round(quantity * 100) }
}

async function store() {
  const { money_fen, days, works, ...plain } = form
  await changeTerms(edit, {
    ...plain,
    money_fen: Object.fromEntries(Object.entries(money_fen).filter(([, fen]) => fen > 0)),
    dates: { ...edit.record.dates, ...toDates(days, DATES) },
    works: works.filter((w) => w.item.trim()).map(readWork),
  })
}
</script>

<template>
  <StepDialog :title="asked === 'works' ? '改造内容' : asked ? '总投资和资金来源' : '项目台账'" deed="保存" :keep="form" :edit="edit" :run="store" :completion="project.completion" :supplies="asked ? [asked] : []">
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
        <div class="form"><YuanField v-for="(words, source) in MONEY" :key="source" v-model="form.money_fen[source]!" :label="words" /></div>
      </details>
    </template>
    <details v-if="asked !== 'budget'" class="w" :open="!!asked">
      <summary>改造内容 {{ form.works.length }} 项</summary>
      <p v-for="(w, i) in form.works" :key="i" class="work">
        <select v-model="w.class" class="in" aria-label="类别"><option v-for="(words, c) in CLASSES" :key="c" :value="c">{{ words }}</option></select><input v-model="w.item" class="in" aria-label="内容" placeholder="例如：屋面防水" :required="!!asked" maxlength="100" />
        <input v-model.number="w.quantity" class="in" type="number" min="0" step="0.01" aria-label="数量" /><input v-model="w.unit" class="in" aria-label="单位" placeholder="平方米" maxlength="16" />
        <button type="button" class="link" :aria-label="'删除：' + w.item" @click="form.works.splice(i, 1)">删除</button>
      </p>
      <button type="button" class="link" @click="addWork">增加一项</button>
    </details>
    <template v-for="name in asked ? [] : DATES" :key="name">
      <DateField v-model="form.days['planned_' + name]" :label="'计划' + CODES.milestone[name]" />
      <DateField v-model="form.days['actual_' + name]" :label="'实际' + CODES.milestone[name]" />
    </template>
  </StepDialog>
</template>

<style scoped>
summary { cursor: pointer; color: var(--brand); }
.work { display: grid; grid-template-columns: 90px 1fr 90px 80px auto; gap: 6px; }
</style>
