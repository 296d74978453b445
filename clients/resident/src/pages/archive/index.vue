<script setup lang="ts">
// 往期: the newest two notices, meetings and votes, and the way to the earlier ones.
import { computed } from 'vue'
import ListRow from '../../parts/ListRow.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { go } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { sayStale } from '../../words/stale'
import { loadPast, sections, type Section } from './past'

const head = '以前的事，都在这里'
const loadNewest = async (section: Section) => ({
  section,
  name: sections[section],
  ...(await loadPast(section, 1, 2)),
})
const { data, at, failed, show } = useQuery(
  () => 'archive',
  () => Promise.all((['notices', 'meetings', 'motions'] as const).map(loadNewest)),
)
const aloud = computed(() => (data.value ?? []).flatMap((part) => [part.name, ...part.rows.map((row) => row.head)]))
onPageLoad(show)
</script>
<template>
  <Screen v-if="data" title="往期" who="公告、会议、投票" :aloud="[head, ...aloud]" :strip="sayStale(failed, at)">
    <view class="ask">{{ head }}</view>
    <view v-for="part in data" :key="part.section">
      <view class="part">{{ part.name }}</view>
      <view class="paper list first">
        <ListRow v-if="!part.total" head="还没有" still />
        <ListRow
          v-for="row in part.rows"
          :key="row.params.id"
          :head="row.head"
          :line="row.line"
          @open="go(row.page, row.params)"
        />
        <ListRow
          v-if="part.total > part.rows.length"
          :head="`更早的${part.name}，还有${part.total - part.rows.length}条`"
          @open="go('archive/list', { section: part.section })"
        />
      </view>
    </view>
    <view class="paper list">
      <ListRow head="问卷" line="看公开的结果" @open="go('archive/list', { section: 'surveys' })" />
    </view>
  </Screen>
  <Opening v-else title="往期" :failed="failed" @again="show" />
</template>
