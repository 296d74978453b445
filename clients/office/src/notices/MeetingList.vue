<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import CorrectButton from '../corrections/CorrectButton.vue'
import { api, want, type Schema } from '../api/client'
import { saveFile } from '../api/files'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import PageTurner from '../parts/PageTurner.vue'
import UnreleasedNote from '../system/UnreleasedNote.vue'
import { dayAndTime } from '../words'
import AttendanceForm from './AttendanceForm.vue'
import MeetingForm from './MeetingForm.vue'
import MinutesForm from './MinutesForm.vue'

// Meetings of residents: called by a notice, signed in to by a code or on paper.
type Meeting = Schema['MeetingBody']
const SIZE = 50
const page = ref(1)
const meetings = useQuery(() => want(api.GET('/api/v1/staff/meetings', { params: { query: { page: page.value, page_size: SIZE } } })))
const STATUS = { called: ['通知了', 'wait'], under_way: ['进行中', 'done'], over: ['已结束', 'none'], cancelled: ['已取消', 'none'] } as const
const asked = ref<'' | 'new' | 'attendance' | 'minutes' | 'cancel'>('')
const chosen = ref<Meeting>()
function ask(what: typeof asked.value, meeting: Meeting) {
  chosen.value = meeting
  asked.value = what
}
async function cancel(reason: string) {
  await want(api.POST('/api/v1/staff/meetings/{id}/cancel', { params: { path: { id: chosen.value!.id } }, body: { reason } }))
  await meetings.refresh()
}
const card = useAction((m: Meeting) => saveFile(api.GET('/api/v1/staff/codes/{type}/{id}/card.pdf', { params: { path: { type: 'meeting', id: m.id } }, parseAs: 'blob' }), m.title + '签到码.pdf'))
</script>

<template>
  <PageHead title="居民会议"><template #crumb><RouterLink to="/notices">公告公示</RouterLink></template><button class="go" @click="asked = 'new'">通知开会</button></PageHead>
  <section class="card">
    <LoadState :data="meetings.data.value" :failed="meetings.failed.value" @again="meetings.refresh">
      <div v-if="!meetings.data.value?.total" class="empty">
        <p>暂无会议。先发会议通知，开会时签到，会后写纪要。</p>
        <p><button @click="asked = 'new'">通知第一次会议</button></p>
      </div>
      <table v-else class="t">
        <thead><tr><th>会议</th><th>参会范围</th><th>时间和地点</th><th>状态</th><td /></tr></thead>
        <tbody>
          <tr v-for="m in meetings.data.value.items" :key="m.id">
            <td><RouterLink :to="'/notices/' + m.notice_id">{{ m.title }}</RouterLink></td><td class="soft">{{ m.audience.label }}</td><td>{{ dayAndTime(m.from) }}<br /><small class="soft">{{ m.place }}</small></td><td><span class="tag" :class="STATUS[m.status][1]">{{ STATUS[m.status][0] }}</span></td>
            <td class="n deeds">
              <template v-if="m.status !== 'cancelled'">
                <button class="link" :disabled="card.busy.value" @click="card.run(m)">打印签到码</button>
                <button v-if="m.status !== 'called'" class="link" @click="ask('attendance', m)">登记签到</button>
                <button v-if="m.status === 'over'" class="link" @click="ask('minutes', m)">写纪要</button>
                <button v-if="m.status === 'called'" class="link" @click="ask('cancel', m)">取消</button>
              </template>
              <CorrectButton :id="m.id" of="meetings" :name="m.title" @corrected="meetings.refresh" />
            </td>
          </tr>
        </tbody>
      </table>
      <PageTurner v-if="meetings.data.value?.total" v-model="page" :total="meetings.data.value.total" :size="SIZE" unit="次" />
      <UnreleasedNote />
      <ActionNote :refused="card.refused.value" />
    </LoadState>
  </section>
  <MeetingForm v-if="asked === 'new'" @close="asked = ''" @called="meetings.refresh" />
  <AttendanceForm v-if="asked === 'attendance'" :meeting="chosen!" @close="asked = ''" />
  <MinutesForm v-if="asked === 'minutes'" :meeting="chosen!" @close="asked = ''" @stored="meetings.refresh" />
  <DeedDialog v-if="asked === 'cancel'" title="取消这次会议？" deed="取消会议" stay="不取消" reason="取消的原因，居民会看到" :run="cancel" @close="asked = ''"><p>{{ chosen!.title }}，{{ dayAndTime(chosen!.from) }}。已绑定的居民可在手机的“消息”里看到，其他居民请另行告知。</p></DeedDialog>
</template>

<style scoped>
.deeds > * { margin-left: 14px; }
</style>
