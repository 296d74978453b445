<script setup lang="ts">
// What one has reported and one's objections to publicities, the newest first.
import { onShow } from '@dcloudio/uni-app'
import { computed } from 'vue'
import { call } from '../../api/call'
import { loadAllPages } from '../../api/pages'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { go } from '../../platform/navigate'
import { inEstate } from '../../use/estates'
import { useQuery } from '../../use/query'
import { headOf } from '../../words/complaint'
import { near } from '../../words/dates'
import { newestFirst, objectionWord } from '../../words/notice'

const empty = '您还没有反映过问题'
const MOST_SHOWN = 30 // characters of an objection
const { data, failed, show } = useQuery(
  () => 'cases',
  () => loadAllPages((page) => call('get', '/api/v1/complaints', { query: page })),
)
// A merged case is listed once: in one's own words, with the progress of the case that is handled for both.
const cases = computed(() => {
  const all = data.value?.items ?? []
  const findShared = (id: string) => all.find((other) => other.own_case_id === id)
  return all.filter((c) => !c.own_case_id).map((c) => ({ ...c, progress: c.status === 'merged' ? findShared(c.id) : undefined }))
})
const rows = computed(() => {
  const ofCases = cases.value.map((c) => ({
    id: c.id,
    at: c.filed_at,
    place: c.estate_id,
    head: c.gist || c.category_label,
    state: headOf(c),
    open: () => go('report/case', { id: c.id }),
  }))
  const ofObjections = (data.value?.objections ?? []).map((o) => ({
    id: o.id,
    at: o.at,
    place: o.property_id,
    head: '对公示的意见：' + (o.text.length > MOST_SHOWN ? o.text.slice(0, MOST_SHOWN) + '…' : o.text),
    state: objectionWord(o),
    open: () => go('notice/detail', { id: o.notice_id }),
  }))
  return [...ofCases, ...ofObjections].sort(newestFirst)
})
onShow(show)
</script>
<template>
  <Opening v-if="!data" title="我反映的" :failed="failed" @again="show" />
  <Screen v-else title="我反映的" who="我反映的" :aloud="rows.length ? rows.flatMap((row) => [row.head, row.state]) : [empty]">
    <view v-if="!rows.length" class="ask">{{ empty }}</view>
    <view v-else class="paper list first">
      <button v-for="row in rows" :key="row.id" class="row" @click="row.open()">
        <view>
          <view class="strong">{{ row.head }}</view>
          <view class="small">{{ inEstate(row.place, near(row.at)) }}　{{ row.state }}</view>
        </view>
      </button>
    </view>
    <template #foot><button class="do" @click="go('report/say')">反映问题</button></template>
  </Screen>
</template>
