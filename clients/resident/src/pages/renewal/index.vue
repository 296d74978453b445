<script setup lang="ts">
// The renewal of one's estate: today and tomorrow at one's stairwell, the progress, whom to call, and the ways on.
import { onShow } from '@dcloudio/uni-app'
import { computed, ref } from 'vue'
import { call } from '../../api/call'
import { loadAllPages } from '../../api/pages'
import CallRow from '../../parts/CallRow.vue'
import FileGallery from '../../parts/FileGallery.vue'
import ListRow from '../../parts/ListRow.vue'
import Opening from '../../parts/Opening.vue'
import OutsideRows from '../../parts/OutsideRows.vue'
import Screen from '../../parts/Screen.vue'
import { dial } from '../../platform/media'
import { go, goBack } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useHousehold } from '../../use/household'
import { useQuery } from '../../use/query'
import { dated, dayOfWeek, daysAhead, sayCorrected } from '../../words/dates'
import { sayStale } from '../../words/stale'
import { listLiftWays } from '../../words/todo'
import { listHappenings, percent, sayMilestones, sayProgress } from '../../words/works'

const dayLong = 86_400_000
const { id, home, otherHomes, overview, readParams, failed: homeFailed, show: showHome } = useHousehold('estate_id')
const { data, at, failed, show } = useQuery(
  () => 'works.' + id.value,
  () => call('get', '/api/v1/estates/{id}/works', { path: { id: id.value } }),
)
const schemes = useQuery(
  () => 'schemes.' + id.value,
  () => loadAllPages((page) => call('get', '/api/v1/estates/{id}/schemes', { path: { id: id.value }, query: page })),
)
const allReports = ref(false)
const project = computed(() => data.value?.project)
const isStopped = computed(() => !!project.value?.stopped_on)
const homes = computed(() => (home.value ? [home.value, ...otherHomes.value] : []))
const days = computed(() => {
  const places = homes.value.flatMap((h) => [h.estate_id, h.building_id, h.unit_id])
  const disruptions = (overview.value?.disruptions ?? []).filter(
    ({ audience }) => places.includes(audience.id) || !['estate', 'building', 'unit'].includes(audience.type),
  )
  const both = ['今天', '明天'].map((name, ahead) => ({
    name: `${name} ${dayOfWeek(Date.now() + ahead * dayLong)}`,
    happenings: listHappenings(disruptions, data.value?.days ?? [], ahead),
  }))
  return both.filter((day) => day.happenings.length)
})
const head = computed((): string => {
  if (isStopped.value) return '小区的改造项目停止了'
  if (days.value.length) return '您家这里，今明两天的安排'
  const { started, finished, accepted } = project.value?.dates ?? {}
  const isBuilding = started?.actual && !finished?.actual && !accepted?.actual
  return isBuilding ? '您家这里，今明两天没有施工安排' : '您家小区的改造'
})
const laterDays = computed(() => data.value?.days.filter((d) => daysAhead(d.on) > 1) ?? [])
const reports = computed(() =>
  (data.value?.reports ?? []).slice(0, allReports.value ? undefined : 1).map((report) => ({
    ...report,
    files: report.file_ids.map((file) => ({
      path: `/api/v1/estates/${id.value}/works/files/${file}`,
      caption: `${dated(report.on)}的照片`,
    })),
  })),
)
const aloud = computed(() => [
  head.value,
  ...days.value.flatMap((d) => [d.name, ...d.happenings.map((h) => h.head)]),
  ...(project.value ? [sayProgress(project.value), ...sayMilestones(project.value)] : []),
])
const open = () => Promise.all([show(), showHome(), schemes.show()])

function openSchemes() {
  const all = schemes.data.value?.items ?? []
  if (all.length === 1) go('renewal/scheme', { id: all[0].id })
  else go('renewal/schemes', { id: id.value })
}

onPageLoad(readParams)
onShow(open)
</script>
<template>
  <Screen
    v-if="data && home"
    title="小区改造"
    :who="`${home.estate} ${home.building}${home.unit}`"
    :aloud="aloud"
    :strip="sayStale(failed ?? homeFailed, at)"
  >
    <view class="ask">{{ head }}</view>
    <view v-for="day in days" :key="day.name" class="paper list">
      <view class="small work-day">{{ day.name }}</view>
      <view>
        <ListRow
          v-for="happening in day.happenings"
          :key="happening.key"
          :head="happening.head"
          :line="happening.line"
          :still="!happening.notice"
          @open="go('notice/detail', { id: happening.notice })"
        />
      </view>
    </view>
    <view v-if="laterDays.length" class="paper list">
      <ListRow
        v-for="day in laterDays"
        :key="day.id"
        :head="day.text"
        :line="`${dayOfWeek(day.on)}，${day.place || '整个小区'}`"
        still
      />
    </view>
    <view v-if="project" class="paper">
      <view class="sub">{{ sayProgress(project) }}</view>
      <view v-if="project.works_done_bp" class="count">
        <view class="bars"><view class="filled" :style="{ width: percent(project.works_done_bp) }" /></view>
      </view>
      <view v-for="line in sayMilestones(project)" :key="line" class="small milestone">{{ line }}</view>
      <view v-for="report in reports" :key="report.id">
        <FileGallery :files="report.files" />
        <view class="quote">
          <view class="small">{{ dated(report.on) }}，做完{{ percent(report.works_done_bp) }}</view>
          {{ report.text }}{{ sayCorrected(report) }}
        </view>
      </view>
      <button v-if="data.reports.length > reports.length" class="more" @click="allReports = true">以前的进度 ›</button>
    </view>
    <OutsideRows v-if="data.outside_records" :records="data.outside_records" />
    <template v-if="home.telephone || project?.contractor_telephone">
      <view class="part">有事找谁</view>
      <view class="paper list first">
        <CallRow v-if="home.telephone" :name="home.community || '社区'" :number="home.telephone" />
        <CallRow
          v-if="project?.contractor_telephone"
          :name="`施工队 ${project.contractor}`"
          :number="project.contractor_telephone"
        />
      </view>
    </template>
    <view class="paper list">
      <ListRow head="改造方案" line="改哪些，看图纸" @open="openSchemes" />
      <ListRow head="改造的钱" line="从哪里来，花到哪里去" @open="go('renewal/funds', { id })" />
      <ListRow head="自愿出一份" line="出钱、出力、出东西" @open="go('renewal/pledge', { id })" />
      <ListRow
        v-for="way in listLiftWays(homes)"
        :key="way.key"
        :head="way.head"
        :line="way.line"
        @open="go(way.page, way.params)"
      />
      <ListRow head="业委会和物业" line="小区归谁管" @open="go('renewal/committee', { id })" />
      <ListRow head="往期" line="公告、会议、投票" @open="go('archive/index')" />
    </view>
    <template #foot>
      <button v-if="home.telephone" class="do" @click="dial(home.telephone)">打电话给社区</button>
      <button v-else class="do" @click="goBack">知道了</button>
    </template>
  </Screen>
  <Opening v-else title="小区改造" :failed="failed ?? homeFailed" @again="open" />
</template>
<style>
.work-day {
  padding-top: 14px;
}
.milestone {
  margin-top: 6px;
}
</style>
