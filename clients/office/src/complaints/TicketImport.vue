<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { Refusal } from '../api/refusal'
import ColumnChoice from '../parts/ColumnChoice.vue'
import ImportDialog from '../parts/ImportDialog.vue'
import { formOf } from '../parts/tables'
import { dayAndTime } from '../words'

// The table of the 12345 centre: previewed first, then filed.
defineEmits<{ close: []; filed: [] }>()

type Unknown = Schema['ComplaintsTicketImportResult']['unknown_columns']
const COLUMNS = {
  ticket: '工单编号', text: '诉求内容', title: '标题', name: '诉求人', phone: '联系电话', kind: '诉求类型', place: '地址',
  estate: '小区', category: '分类', time: '受理时间', due: '办结时限', anonymous: '是否保密', public: '是否公开',
  state: '工单状态',
}
const unknown = ref<Unknown>([])
const sheets = computed(() => [...new Set(unknown.value.map((column) => column.sheet))])
const answers = ref<Record<string, string>>({})
const named = computed(() => JSON.stringify(answers.value, (_, name) => name || undefined))
const previewed = ref('')
const aboutCommunity = ref<string[]>([]) // the tickets that the clerk has ticked

function forgetColumns() {
  unknown.value = []
  answers.value = {}
  aboutCommunity.value = []
}

async function send(file: File, dry_run: boolean) {
  const query = { dry_run, columns: named.value, about_community: dry_run ? undefined : aboutCommunity.value }
  try {
    const report = await want(api.POST('/api/v1/staff/complaint-imports', { params: { query }, body: formOf(file) }))
    unknown.value = report.unknown_columns
    previewed.value = query.columns
    return report
  } catch (error) {
    if (error instanceof Refusal && 'unknown_columns' in error.problem) {
      unknown.value = error.problem.unknown_columns as Unknown
    }
    throw error
  }
}
</script>

<template>
  <ImportDialog
    title="导入 12345 工单"
    label="12345 中心发来的表格"
    row-name="工单编号"
    :send="send"
    :deed="(report) => `登记 ${report.filed} 件`"
    :outdated="named !== previewed"
    @chosen="forgetColumns"
    @close="$emit('close')"
    @stored="$emit('filed')"
  >
    <template #questions>
      <div v-if="unknown.length" class="w form columns" role="group" aria-label="不认识的列">
        <template v-for="sheet in sheets" :key="sheet">
          <p class="w">{{ sheets.length > 1 ? `工作表“${sheet}”中，` : '' }}下面这些列，说明是什么内容后才会导入。</p>
          <ColumnChoice
            v-for="{ column, heading, probably } in unknown.filter((column) => column.sheet === sheet)"
            :key="column"
            v-model="answers[`${sheet}!${column}`]"
            :heading="heading"
            :probably="probably"
            :choices="COLUMNS"
          />
        </template>
      </div>
    </template>
    <template #default="{ report }">
      <p>{{ report.rows }} 行：新登记 {{ report.filed }} 件，已登记过 {{ report.known }} 件，已办结 {{ report.closed }} 件。</p>
      <table v-if="report.items.length" class="t tight">
        <thead>
          <tr><th>工单编号</th><th>内容</th><th>承办部门</th><th>办理期限</th><th>小区</th><th>来电人</th><th>反映社区</th></tr>
        </thead>
        <tbody>
          <tr v-for="(ticket, i) in report.items" :key="i">
            <td>{{ ticket.ticket_12345 }}</td>
            <td>{{ ticket.gist }}</td>
            <td>{{ ticket.department.name }}</td>
            <td>{{ dayAndTime(ticket.due_at) }}</td>
            <td>{{ ticket.estate_id ? '已关联' : '未关联' }}</td>
            <td>{{ ticket.secret || aboutCommunity.includes(ticket.ticket_12345) ? '对部门和社区保密' : ticket.anonymous ? '不给部门电话' : '部门可见' }}</td>
            <td>
              <template v-if="ticket.about_community">是</template>
              <input v-else v-model="aboutCommunity" type="checkbox" :value="ticket.ticket_12345" :aria-label="`${ticket.ticket_12345} 反映的是社区`" />
            </td>
          </tr>
        </tbody>
      </table>
    </template>
  </ImportDialog>
</template>

<style scoped>
.columns { grid-template-columns: repeat(auto-fill, minmax(200px, 1fr)); }
</style>
