<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useAction } from '../api/action'
import ConflictNote from '../drafts/ConflictNote.vue'
import ActionNote from '../parts/ActionNote.vue'
import BarLine from '../parts/BarLine.vue'
import { onAskedForm, useAskForm } from '../way/errand'
import { CODES, dateOf } from '../words'
import { ASKED_CELLS, listRows, MILESTONES, type Cell } from './cells'
import { daysOf, useProjectEdit } from './edit'
import { addReport, changeTerms, setDates, toBasisPoints, type Project } from './writes'

// A project as one row of a workbook: a click opens a cell, Enter saves it and Esc leaves it as it was.
const props = defineProps<{ project: Project; reportedOn?: string }>()
const rows = computed(() => listRows(props.project, props.reportedOn))
const ask = useAskForm()
const edit = useProjectEdit(
  () => props.project,
  (project): Record<string, string | number> => ({
    contractor: project.contractor ?? '',
    contractor_telephone: project.contractor_telephone ?? '',
    supervisor: project.supervisor ?? '',
    ...daysOf(project, MILESTONES),
    progress: project.works_done_bp / 100,
    paid: project.paid_given ? project.paid_bp / 100 : '',
  }),
)
const { form } = edit
watch(
  () => props.project,
  () => edit.listTyped().length || edit.open(),
)

const root = ref<HTMLFormElement>()
const opened = ref<Cell>()
const isTheirs = (cell: Cell): boolean => !!edit.overtaken?.changes.some(({ name }) => name === cell.label)

function limit({ type, field }: Cell): object {
  if (type === 'text') return { maxlength: 100 }
  if (type === 'number') return { min: 0, max: 100, step: 0.01, required: true }
  return { max: field.startsWith('actual') ? dateOf() : '9999-12-31' }
}

async function write({ type, field }: Cell): Promise<void> {
  if (type === 'text') {
    const { contractor, contractor_telephone, supervisor } = form as Record<string, string>
    return changeTerms(edit, { contractor, contractor_telephone, supervisor })
  }
  if (type === 'date') return setDates(edit, { [field]: String(form[field]) })
  const paid_bp = field === 'paid' ? toBasisPoints(Number(form.paid)) : undefined
  return addReport(edit, { on: dateOf(), works_done_bp: toBasisPoints(Number(form.progress))!, paid_bp })
}

async function show(cell?: Cell): Promise<void> {
  const field = (cell ?? opened.value)?.field
  opened.value = cell
  await nextTick()
  const control = root.value?.querySelector<HTMLElement>(`[data-field=${field}] > *`)
  control?.focus()
  if (control instanceof HTMLInputElement) control.select()
}

const save = useAction(async () => {
  if (edit.listTyped().length) await write(opened.value!)
  else edit.overtaken = undefined
  await show()
})

function cancel(): void {
  save.refused.value = undefined
  edit.open()
  void show()
}

/** Opens a cell, after saving the one that is open. */
async function open(cell: Cell): Promise<void> {
  if (opened.value && root.value!.reportValidity()) await save.run()
  if (opened.value) return
  if (cell.form) ask(cell.form)
  else await show(cell)
}
onAskedForm(Object.keys(ASKED_CELLS), (code) => {
  const cell = rows.value.flat().find((one) => typeof one !== 'string' && one.field === ASKED_CELLS[code]) as Cell
  if (cell.mayChange) void open(cell)
})
</script>

<template>
  <form ref="root" @submit.prevent="save.run" @keydown.esc="cancel">
    <table>
      <tbody>
        <tr>
          <th class="firm">施工单位</th>
          <th>监理单位</th>
          <th class="kind">日期</th>
          <th v-for="milestone in MILESTONES" :key="milestone">{{ CODES.milestone[milestone] }}</th>
          <th>工程进度</th>
          <th>付款进度</th>
        </tr>
        <tr v-for="(row, i) in rows" :key="i">
          <template v-for="(cell, column) in row" :key="column">
            <th v-if="typeof cell === 'string'" scope="row">{{ cell }}</th>
            <td
              v-else
              :rowspan="cell.type === 'date' ? 1 : 2"
              :class="[cell.type, { theirs: isTheirs(cell) }]"
              :data-field="cell.field"
            >
              <template v-if="opened?.field === cell.field">
                <input
                  v-model.trim="form[cell.field]"
                  :type="cell.type"
                  :aria-label="cell.label"
                  v-bind="limit(cell)"
                />
                <input
                  v-if="cell.field === 'contractor'"
                  v-model.trim="form.contractor_telephone"
                  type="tel"
                  maxlength="40"
                  aria-label="现场电话"
                  placeholder="现场电话（向居民公开）"
                />
              </template>
              <button v-else type="button" :disabled="!cell.mayChange" :title="cell.text" @click="open(cell)">
                <span class="spoken">{{ cell.label }}：</span>
                <span v-if="cell.text" class="value cut">{{ cell.text }}</span>
                <span v-else :class="cell.mayChange ? 'link' : 'soft'">{{ cell.mayChange ? '填写' : '未填' }}</span>
                <BarLine v-if="cell.share !== undefined" size="thin" :whole="10000" :parts="[{ value: cell.share }]" />
                <small v-if="cell.note" class="soft cut">{{ cell.note }}</small>
              </button>
            </td>
          </template>
        </tr>
      </tbody>
    </table>
    <div v-if="opened" class="line">
      <span class="soft">{{ opened.label }}</span>
      <div>
        <ConflictNote :edit="edit" />
        <ActionNote :refused="save.refused.value" />
        <span v-if="!edit.overtaken && !save.refused.value" class="soft">按回车保存，按 Esc 取消。</span>
      </div>
      <button type="button" class="link" @click="cancel">取消</button>
      <button class="link" :disabled="save.busy.value">保存</button>
    </div>
  </form>
</template>

<style scoped>
form {
  position: relative;
  margin: 6px 0 4px;
  overflow-x: auto;
}
form > table {
  width: 100%;
  min-width: 1040px;
  border-collapse: collapse;
  table-layout: fixed;
}
th,
td {
  height: 38px;
  padding: 0;
  border: 1px solid var(--line);
}
th {
  height: 28px;
  padding: 0 10px;
  background: var(--ground);
  color: var(--ink-2);
  font-size: 13px;
  font-weight: 400;
  text-align: left;
}
.firm {
  width: 180px;
}
.kind {
  width: 50px;
}
td > button,
td > input {
  display: grid;
  width: 100%;
  min-height: 37px;
  align-content: center;
  padding: 0 10px;
  border: 0;
  background: none;
  color: var(--ink);
  font: inherit;
  line-height: 1.3;
  text-align: left;
  outline-offset: -2px;
}
td > input[type='date'] {
  padding: 0 2px;
  font-size: 13px;
}
td[rowspan='2'] > button {
  min-height: 75px;
  gap: 3px;
}
td > button:enabled:hover {
  background: var(--brand-soft);
}
.spoken {
  position: absolute;
  font-size: 0;
}
.number .value {
  font-size: 24px;
  font-weight: 700;
}
.theirs {
  background: var(--wait-soft);
}
</style>
