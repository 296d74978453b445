<script setup lang="ts">
// One meeting: when and where, whether one came, and its minutes.
import { computed, ref } from 'vue'
import { call } from '../../api/call'
import ListRow from '../../parts/ListRow.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { go, goBack } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { clock, dayOfWeek } from '../../words/dates'
import { sayStale } from '../../words/stale'
import { meetingStates } from './past'

const id = ref('')
const { data, at, failed, show } = useQuery(
  () => 'meeting.' + id.value,
  () => call('get', '/api/v1/meetings/{id}', { path: { id: id.value } }),
)
const lines = computed(() => {
  const meeting = data.value
  if (!meeting) return []
  return [
    dayOfWeek(meeting.from) + clock(meeting.from),
    meeting.place,
    meeting.attended ? `${meeting.attended}人签到${meeting.signed_in_at ? '，您参加了' : ''}` : '',
    meeting.cancelled_reason ? `取消的原因：${meeting.cancelled_reason}` : '',
  ].filter(Boolean)
})
onPageLoad((params) => {
  id.value = params.id ?? ''
  show()
})
</script>
<template>
  <Screen
    v-if="data"
    title="会议"
    :who="meetingStates[data.status]"
    :aloud="[data.title, ...lines]"
    :strip="sayStale(failed, at)"
  >
    <view class="ask">{{ data.title }}</view>
    <view v-for="line in lines" :key="line" class="lead plain text">{{ line }}</view>
    <view class="paper list">
      <ListRow v-if="data.minutes_id" head="看会议记录" @open="go('text/index', { notice: data.minutes_id })" />
      <ListRow head="看开会通知" @open="go('text/index', { notice: data.notice_id })" />
    </view>
    <template #foot><button class="do" @click="goBack">知道了</button></template>
  </Screen>
  <Opening v-else title="会议" :failed="failed" @again="show" />
</template>
