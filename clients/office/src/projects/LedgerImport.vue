<script setup lang="ts">
import { api, want } from '../api/client'
import ImportDialog from '../parts/ImportDialog.vue'
import { formOf } from '../parts/tables'

// A ledger that is kept in Excel: previewed first, then stored.
defineEmits<{ close: []; stored: [] }>()
const send = (file: File, dry_run: boolean) =>
  want(api.POST('/api/v1/staff/project-imports', { params: { query: { dry_run } }, body: formOf(file) }))
</script>

<template>
  <ImportDialog
    v-slot="{ report }"
    title="导入项目台账"
    label="原来的台账"
    row-name="项目"
    :send="send"
    :deed="() => '存入'"
    @close="$emit('close')"
    @stored="$emit('stored')"
  >
    <p>
      {{ report.rows }} 行：{{ report.created }} 个新项目，{{ report.changed }} 个有改动，{{ report.unchanged }} 个没有变。
      空白的单元格不会清除已有内容。
    </p>
    <table v-if="report.items.length" class="t tight">
      <thead>
        <tr><th>项目</th><th>存入的内容</th></tr>
      </thead>
      <tbody>
        <tr v-for="project in report.items" :key="`${project.sheet} ${project.row}`">
          <td>{{ project.number }} {{ project.estate }}<span v-if="project.created" class="tag done">新增</span></td>
          <td>
            <span v-for="change in project.changes" :key="change.heading" class="change">
              <span class="soft">{{ change.heading }}</span> {{ change.before && `${change.before} → ` }}{{ change.after }}
            </span>
          </td>
        </tr>
      </tbody>
    </table>
  </ImportDialog>
</template>

<style scoped>
.change { display: inline-block; margin-right: 16px; }
</style>
