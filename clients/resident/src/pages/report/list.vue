<script setup lang="ts">
// What one has reported, the newest first.
import { onShow } from '@dcloudio/uni-app'
import { computed } from 'vue'
import { call } from '../../api/call'
import { loadAllPages } from '../../api/pages'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { go } from '../../platform/navigate'
import { useQuery } from '../../use/query'
import { headOf } from '../../words/complaint'
import { near } from '../../words/dates'

const empty = '您还没有反映过问题'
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
onShow(show)
</script>
<template>
  <Opening v-if="!data" title="我反映的" :failed="failed" @again="show" />
  <Screen v-else title="我反映的" who="我反映的" :aloud="cases.length ? cases.flatMap((c) => [c.gist || c.category_label || '', headOf(c)]) : [empty]">
    <view v-if="!cases.length" class="ask">{{ empty }}</view>
    <view v-else class="paper list first">
      <button v-for="c in cases" :key="c.id" class="row" @click="go('report/case', { id: c.id })">
        <view>
          <view class="strong">{{ c.gist || c.category_label }}</view>
          <view class="small">{{ near(c.filed_at) }}　{{ headOf(c) }}</view>
        </view>
      </button>
    </view>
    <template #foot><button class="do" @click="go('report/say')">反映问题</button></template>
  </Screen>
</template>
