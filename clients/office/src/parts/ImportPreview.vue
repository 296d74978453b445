<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { count } from '../words'
import PageTurner from './PageTurner.vue'
import type { Finding } from './tables'

// What an import found, before anything is stored: each error and warning at its cell, with its explanation.
const props = defineProps<{
  errors: Finding[]
  warnings: Finding[]
  /** The heading over what names a row: 房屋, 工单编号. */
  rowName?: string
  /** What an error means for its row. */
  errorWord?: string
}>()
const chosen = defineModel<string>('sheet')

const PAGE_SIZE = 50
const all = computed(() => [
  ...props.errors.map((finding) => ({ ...finding, isError: true })),
  ...props.warnings.map((finding) => ({ ...finding, isError: false })),
])
const sheets = computed(() => {
  const counts = new Map<string, number>()
  for (const { sheet } of all.value) counts.set(sheet, (counts.get(sheet) ?? 0) + 1)
  return counts
})
const open = computed(() => all.value.find(({ sheet }) => sheet === chosen.value)?.sheet ?? all.value[0]?.sheet)
const inSheet = computed(() => all.value.filter(({ sheet }) => sheet === open.value))
const page = ref(1)
const shown = computed(() => inSheet.value.slice((page.value - 1) * PAGE_SIZE, page.value * PAGE_SIZE))
watch(inSheet, () => (page.value = 1))

const placeOf = (finding: Finding) => finding.cell || (finding.row ? `第 ${finding.row} 行` : '整个文件')
</script>

<template>
  <section class="preview" aria-label="核对结果">
    <p v-if="!all.length" class="told ok">没有发现错误，也没有需要核对的地方。</p>
    <template v-else>
      <p class="summary">
        <span v-if="errors.length" class="tag late">{{ errorWord ?? '不导入' }} {{ count(errors.length) }} 处</span>
        <span v-if="warnings.length" class="tag wait">请核对 {{ count(warnings.length) }} 处</span>
      </p>
      <div v-if="sheets.size > 1" class="tabs">
        <button
          v-for="[name, found] in sheets"
          :key="name"
          type="button"
          :class="{ on: name === open }"
          :aria-pressed="name === open"
          @click="chosen = name"
        >
          {{ name || '整个文件' }} {{ found }}
        </button>
      </div>
      <slot />
      <div class="findings" tabindex="0" role="region" aria-label="错误和提醒">
        <table>
          <thead>
            <tr>
              <th scope="col">位置</th>
              <th v-if="rowName" scope="col">{{ rowName }}</th>
              <th scope="col">列名</th>
              <th scope="col">内容</th>
              <th scope="col">说明</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="(finding, i) in shown" :key="i">
              <th scope="row">{{ placeOf(finding) }}</th>
              <td v-if="rowName" class="short">{{ finding.label }}</td>
              <td class="short">{{ finding.heading }}</td>
              <td class="short" :class="finding.isError ? 'error' : 'warning'">{{ finding.value }}</td>
              <td>
                <b :class="finding.isError ? 'error' : 'warning'">
                  {{ finding.isError ? (errorWord ?? '不导入') : '请核对' }}
                </b>
                {{ finding.message }}
              </td>
            </tr>
          </tbody>
        </table>
      </div>
      <PageTurner
        v-if="inSheet.length > PAGE_SIZE"
        v-model="page"
        :total="inSheet.length"
        :size="PAGE_SIZE"
        unit="处"
      />
    </template>
  </section>
</template>

<style scoped>
.preview {
  display: grid;
  gap: 8px;
  grid-template-columns: minmax(0, 1fr);
}
.summary .tag {
  margin: 0 6px 0 0;
  font-size: 13px;
}
.tabs {
  padding: 0 0 8px;
  overflow-x: auto;
}
.findings {
  max-height: 280px;
  overflow: auto;
}
table {
  width: 100%;
  border-collapse: collapse;
  font-size: 13px;
}
th,
td {
  border: 1px solid var(--line);
  padding: 3px 8px;
}
th {
  background: #eef1f3;
  color: var(--ink-2);
  font-weight: 400;
  white-space: nowrap;
}
.short {
  min-width: 9em;
  max-width: 14em;
  overflow-wrap: break-word;
}
.error {
  color: var(--seal);
}
.warning {
  color: var(--wait);
}
td.error {
  background: var(--seal-soft);
}
td.warning {
  background: var(--wait-soft);
}
</style>
