<script setup lang="ts">
import { api, want } from '../api/client'
import ImportDialog from '../parts/ImportDialog.vue'
import { formOf } from '../parts/tables'
import { dayAndTime } from '../words'

// The table of the 12345 centre: previewed first, then filed.
defineEmits<{ close: []; filed: [] }>()
const send = (file: File, dry_run: boolean) =>
  want(api.POST('/api/v1/staff/complaint-imports', { params: { query: { dry_run } }, body: formOf(file) }))
</script>

<template>
  <ImportDialog
    v-slot="{ report }"
    title="导入 12345 工单"
    label="12345 中心发来的表格"
    row-name="工单编号"
    :send="send"
    :deed="(report) => `登记 ${report.filed} 件`"
    @close="$emit('close')"
    @stored="$emit('filed')"
  >
    <p>{{ report.rows }} 行：新登记 {{ report.filed }} 件，已登记过 {{ report.known }} 件，已办结 {{ report.closed }} 件。</p>
    <table v-if="report.items.length" class="t tight">
      <thead>
        <tr><th>工单编号</th><th>承办部门</th><th>办理期限</th><th>小区</th><th>来电人</th></tr>
      </thead>
      <tbody>
        <tr v-for="(ticket, i) in report.items" :key="i">
          <td>{{ ticket.ticket_12345 }}</td>
          <td>{{ ticket.department.name }}</td>
          <td>{{ dayAndTime(ticket.due_at) }}</td>
          <td>{{ ticket.estate_id ? '已关联' : '未关联' }}</td>
          <td>{{ ticket.anonymous ? '对部门保密' : '部门可见' }}</td>
        </tr>
      </tbody>
    </table>
  </ImportDialog>
</template>
