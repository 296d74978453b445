<script setup lang="ts">
import { reactive, ref } from 'vue'
import WithdrawnRecords from '../corrections/WithdrawnRecords.vue'
import CorrectButton from '../corrections/CorrectButton.vue'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import FileLinks from '../parts/FileLinks.vue'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import PageTurner from '../parts/PageTurner.vue'
import { dateOf, day } from '../words'
import AssessmentTabs from './AssessmentTabs.vue'
import DoneForm from './DoneForm.vue'
import UnitField from './UnitField.vue'

const SIZE = 50
const page = ref(1)
const visits = useQuery(() => want(api.GET('/api/v1/staff/supervision-visits', { params: { query: { page: page.value, page_size: SIZE } } })))
const conducts = session.member!.rights.includes('assessments.conduct')
const writing = ref(false)
const done = ref<Schema['StaffSupervisedBody']>()
const form = reactive({ unit: { kind: 'community', code: '' } as Schema['StaffAssessedUnit'], held_on: dateOf(), place: '', findings: '', due_on: '' })
const files = ref<File[]>([])

async function store() {
  const { due_on, ...rest } = form
  await want(api.POST('/api/v1/staff/supervision-visits', { body: { ...rest, ...(due_on && { due_on }), file_ids: await uploadFiles(files.value) } }))
  await visits.refresh()
}
</script>

<template>
  <PageHead title="考核与督查"><WithdrawnRecords v-if="conducts" /><button v-if="conducts" class="go" @click="writing = true">登记督查</button></PageHead>
  <AssessmentTabs />
  <section class="card">
    <LoadState :data="visits.data.value" :failed="visits.failed.value" @again="visits.refresh">
      <p v-if="!visits.data.value?.total">暂无督查记录。</p>
      <template v-else>
        <table class="t">
          <thead><tr><th>日期</th><th>地点</th><th>发现的问题</th><th>整改单位</th><th>期限</th><td /></tr></thead>
          <tbody>
            <tr v-for="v in visits.data.value.items" :key="v.id">
              <td>{{ day(v.held_on) }}</td><td>{{ v.place }}</td>
              <td>{{ v.findings }} <FileLinks :paths="(v.file_ids ?? []).map((file) => `/api/v1/staff/supervision-visits/${v.id}/files/${file}`)" words="查看照片" /><br v-if="v.done_text" /><small class="soft">{{ v.done_text }}</small></td>
              <td>{{ v.unit.name }}</td><td :class="{ late: !v.done_on && v.due_on && v.due_on < dateOf() }">{{ v.due_on && day(v.due_on) }}</td>
              <td class="n"><span v-if="v.done_on" class="tag done">{{ day(v.done_on) }}整改完成</span><button v-else-if="v.due_on" class="link" :aria-label="'整改完成：' + v.findings" @click="done = v">整改完成</button><CorrectButton v-if="conducts" :id="v.id" of="supervision-visits" :name="v.findings" @corrected="visits.refresh" /></td>
            </tr>
          </tbody>
        </table>
        <PageTurner v-model="page" :total="visits.data.value.total" :size="SIZE" unit="次" />
      </template>
    </LoadState>
  </section>
  <FormDialog v-if="writing" title="登记督查" deed="登记" :keep="form" :run="store" @close="writing = false">
    <DateField v-model="form.held_on" label="日期" required />
    <label>地点<input v-model="form.place" required maxlength="100" /></label>
    <label class="w">发现的问题<textarea v-model="form.findings" rows="3" required maxlength="2000" /></label>
    <UnitField v-model="form.unit" />
    <DateField v-model="form.due_on" label="整改期限" />
    <FileField v-model="files" class="w" label="现场照片" accept="image/jpeg,image/png" />
  </FormDialog>
  <DoneForm v-if="done" :id="done.id" of="supervision-visits" :what="done.findings" @close="done = undefined" @done="visits.refresh" />
</template>
