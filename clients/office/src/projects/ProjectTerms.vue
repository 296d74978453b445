<script setup lang="ts">
import YuanField from '../parts/YuanField.vue'
import { CODES } from '../words'
import { moneyOf, nameDone, useProjectEdit } from './edit'
import StepDialog from './StepDialog.vue'
import { changeTerms, type Project } from './writes'

// What the ledger holds of a project. asked: `terms` for all of it, or the gap whose part alone is shown.
const props = defineProps<{ project: Project; asked: string }>()
const TITLES = { terms: '改造内容和其他信息', responsible: '责任单位和责任人', budget: '总投资和资金来源', works: '改造内容' }
const part = (props.asked in TITLES ? props.asked : 'works') as keyof typeof TITLES
const isWhole = part === 'terms'

const MONEY = CODES.invested_source
const CLASSES = CODES.work_class

const edit = useProjectEdit(
  () => props.project,
  (project) => ({
    batch_year: project.batch_year,
    total_fen: project.total_fen,
    responsible_unit: project.responsible_unit ?? '',
    responsible_person: project.responsible_person ?? '',
    contractor: project.contractor ?? '',
    designer: project.designer ?? '',
    supervisor: project.supervisor ?? '',
    contractor_telephone: project.contractor_telephone ?? '',
    money_fen: moneyOf(project.money_fen),
    // The id lets two clerks change different lines.
    works: project.works.map(({ class: kind, item, unit, quantity_hundredths, done_hundredths = 0 }, i) => (
      { id: nameDone(project.works, i), class: kind, item, unit, quantity: quantity_hundredths / 100, done: done_hundredths / 100 }
    )),
  }),
)
const { form } = edit
const addWork = () => form.works.push({ id: '', class: 'basic', item: '', unit: '', quantity: 0, done: 0 })

if (part === 'works' && !form.works.length) addWork()

function readWork({ class: kind, item, unit, quantity, done }: (typeof form.works)[number]) {
  return { class: kind, item, unit, quantity_hundredths: Math.round(quantity * 100), done_hundredths: Math.round(done * 100) }
}

async function store() {
  const { money_fen, works, ...plain } = form
  await changeTerms(edit, {
    ...plain,
    money_fen: Object.fromEntries(Object.entries(money_fen).filter(([, fen]) => fen > 0)),
    works: works.filter((w) => w.item.trim()).map(readWork),
  })
}
</script>

<template>
  <StepDialog :title="TITLES[part]" deed="保存" :keep="form" :edit="edit" :run="store">
    <template v-if="isWhole || part === 'responsible'">
      <label>责任单位<input v-model.trim="form.responsible_unit" :required="!isWhole" maxlength="100" /></label>
      <label>责任人<input v-model.trim="form.responsible_person" :required="!isWhole" maxlength="50" /></label>
    </template>
    <template v-if="isWhole">
      <label>列入年度<input v-model.number="form.batch_year" type="number" min="1990" max="2100" required /></label>
      <label>设计单位<input v-model="form.designer" maxlength="100" /></label>
      <label>施工单位<input v-model="form.contractor" maxlength="100" /></label>
      <label>施工现场电话（向居民公开）<input v-model.trim="form.contractor_telephone" type="tel" maxlength="40" /></label>
      <label>监理单位<input v-model="form.supervisor" maxlength="100" /></label>
    </template>
    <template v-if="isWhole || part === 'budget'">
      <p v-if="project.zone_budget?.total_fen" class="w told">这里只填本小区单独的投资。片区共用的投资和来源，在“更多”的“片区”里填写。</p>
      <YuanField v-model="form.total_fen" label="总投资" :required="!isWhole" />
      <details class="w" :open="!isWhole">
        <summary>资金来源，合计要等于总投资</summary>
        <div class="form"><YuanField v-for="(words, source) in MONEY" :key="source" v-model="form.money_fen[source]!" :label="words" /></div>
      </details>
    </template>
    <details v-if="isWhole || part === 'works'" class="w" :open="!isWhole">
      <summary>改造内容 {{ form.works.length }} 项</summary>
      <p v-if="form.works.length" class="work soft"><span>类别</span><span>内容</span><span>计划量</span><span>完成量</span><span>单位</span></p>
      <p v-for="(w, i) in form.works" :key="i" class="work">
        <select v-model="w.class" class="in" aria-label="类别"><option v-for="(words, c) in CLASSES" :key="c" :value="c">{{ words }}</option></select><input v-model="w.item" class="in" aria-label="内容" placeholder="例如：屋面防水" :required="!isWhole" maxlength="100" />
        <input v-model.number="w.quantity" class="in" type="number" min="0" step="0.01" aria-label="计划量" /><input v-model.number="w.done" class="in" type="number" min="0" step="0.01" aria-label="完成量" /><input v-model="w.unit" class="in" aria-label="单位" placeholder="平方米" maxlength="16" />
        <button type="button" class="link" :aria-label="'删除：' + w.item" @click="form.works.splice(i, 1)">删除</button>
      </p>
      <button type="button" class="link" @click="addWork">增加一项</button>
    </details>
  </StepDialog>
</template>

<style scoped>
summary { color: var(--brand); }
.work { display: grid; grid-template-columns: 88px 1fr 76px 76px 66px 28px; gap: 4px; }
</style>
