<script setup lang="ts">
import { ref } from 'vue'
import WithdrawnRecords from '../corrections/WithdrawnRecords.vue'
import CorrectButton from '../corrections/CorrectButton.vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import PageTurner from '../parts/PageTurner.vue'
import { dateOf, day } from '../words'
import AssessmentTabs from './AssessmentTabs.vue'
import DoneForm from './DoneForm.vue'
import MeetingForm from './MeetingForm.vue'
import MeetingRecords from './MeetingRecords.vue'

// What joint meetings decided, by whom and by when it is to be done.
const SIZE = 50
const page = ref(1)
const decisions = useQuery(() => want(api.GET('/api/v1/staff/joint-decisions', { params: { query: { page: page.value, page_size: SIZE } } })))
const conducts = session.member!.rights.includes('assessments.conduct')
const writing = ref(false)
const done = ref<Schema['StaffDecisionBody']>()
const records = ref<InstanceType<typeof MeetingRecords>>()
const stored = () => Promise.all([decisions.refresh(), records.value?.refresh()])
</script>

<template>
  <PageHead title="考核与督查"><WithdrawnRecords v-if="conducts" /><button v-if="conducts" class="go" @click="writing = true">登记联席会议</button></PageHead>
  <AssessmentTabs />
  <section class="card">
    <LoadState :data="decisions.data.value" :failed="decisions.failed.value" @again="decisions.refresh">
      <p v-if="!decisions.data.value?.total">暂无议定的事项。</p>
      <template v-else>
        <table class="t">
          <thead><tr><th>会议</th><th>议定事项</th><th>责任单位</th><th>期限</th><td /></tr></thead>
          <tbody>
            <tr v-for="d in decisions.data.value.items" :key="d.id">
              <td>{{ d.meeting }}<br /><small class="soft">{{ day(d.held_on) }}</small></td><td>{{ d.text }}<br v-if="d.done_text" /><small class="soft">{{ d.done_text }}</small></td><td>{{ d.unit.name }}</td>
              <td :class="{ late: !d.done_on && d.due_on < dateOf() }">{{ day(d.due_on) }}</td>
              <td class="n"><span v-if="d.done_on" class="tag done">{{ day(d.done_on) }}办结</span><button v-else class="link" :aria-label="'办结：' + d.text" @click="done = d">办结</button><CorrectButton v-if="conducts" :id="d.id" of="joint-decisions" :name="d.text" @corrected="decisions.refresh" /></td>
            </tr>
          </tbody>
        </table>
        <PageTurner v-model="page" :total="decisions.data.value.total" :size="SIZE" unit="件" />
      </template>
    </LoadState>
  </section>
  <MeetingRecords v-if="conducts" ref="records" @decided="decisions.refresh" />
  <MeetingForm v-if="writing" @close="writing = false" @stored="stored" />
  <DoneForm v-if="done" :id="done.id" of="joint-decisions" :what="done.text" @close="done = undefined" @done="decisions.refresh" />
</template>
