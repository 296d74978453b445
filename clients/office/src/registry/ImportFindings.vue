<script setup lang="ts">
import { computed, onMounted, onUnmounted, ref } from 'vue'
import type { Schema } from '../api/client'
import ImportPreview from '../parts/ImportPreview.vue'
import RosterSheet from '../parts/RosterSheet.vue'
import { columnsOf, type Finding } from './sheet'
import type { Workbook } from './workbook'

const props = defineProps<{ report: Schema['StaffReportBody']; workbook?: Workbook }>()

const OF_THE_LIST = ['roster_replaces_estate', 'area_unchosen'] // asked beside this card
const withEstate = (f: Finding) => ({ ...f, label: (f.estate ?? '') + f.label })
const atCells = computed(() => props.report.errors.filter((e) => !OF_THE_LIST.includes(e.code)).map(withEstate))
const sheets = computed(() => {
  const bySheet = new Map<string, Finding[]>()
  for (const error of atCells.value) bySheet.set(error.sheet, [...(bySheet.get(error.sheet) ?? []), error])
  return [...bySheet]
})
const open = ref(sheets.value[0]?.[0] ?? '')
const errors = computed(() => sheets.value.find(([name]) => name === open.value)?.[1].filter((e) => !e.code.endsWith('_column_missing')) ?? [])
const SHOWN_APART = ['probably_duplicate', 'manual_value_kept']
const isAsked = (w: Finding) => w.code === 'estate_reckoned' && !w.value // the sheet's estate stands in its field
const allWarnings = computed(() => props.report.warnings.filter((w) => !SHOWN_APART.includes(w.code) && !isAsked(w)).map(withEstate))
const warnings = computed(() => allWarnings.value.filter((w) => w.sheet === open.value))
const focused = ref<Finding | undefined>(errors.value[0])
const rows = computed(() => {
  const read = errors.value.length ? props.workbook?.get(open.value)?.() : undefined
  return read && columnsOf(read, []).length ? read : undefined
})

function turnTo(name = '') {
  open.value = name
  focused.value = errors.value[0]
}

function step(by: number) {
  const i = errors.value.findIndex((e) => e.row === focused.value?.row && e.column === focused.value?.column)
  focused.value = errors.value[Math.max(0, Math.min(errors.value.length - 1, i + by))]
}

function key(event: KeyboardEvent) {
  if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    event.preventDefault()
    step(event.key === 'ArrowDown' ? 1 : -1)
  } else if (event.ctrlKey && (event.key === 'ArrowRight' || event.key === 'ArrowLeft')) {
    const names = sheets.value.map(([name]) => name)
    const next = names[names.indexOf(open.value) + (event.key === 'ArrowRight' ? 1 : -1)]
    if (next !== undefined) turnTo(next)
  }
}
onMounted(() => addEventListener('keydown', key))
onUnmounted(() => removeEventListener('keydown', key))
</script>

<template>
  <ImportPreview v-if="atCells.length || allWarnings.length || report.warnings.every(isAsked)" class="card" :sheet="open" :errors="atCells" :warnings="allWarnings" row-name="房屋" error-word="要改" @update:sheet="turnTo">
    <template v-if="rows">
      <div class="cells" tabindex="0" role="region" aria-label="要改的行"><RosterSheet v-model="focused" :rows="rows" :errors="errors" :warnings="warnings" /></div>
      <p v-if="focused" aria-live="polite">
        <b>第 {{ focused.row }} 行{{ focused.heading && '，' + focused.heading }}</b>　<span class="late">{{ focused.message }}。</span>
        <span class="soft"><span class="key-cap">↓</span> 下一处　<span class="key-cap">↑</span> 上一处</span>
      </p>
    </template>
  </ImportPreview>
</template>

<style scoped>
.cells { max-height: 250px; overflow: auto; }
</style>
