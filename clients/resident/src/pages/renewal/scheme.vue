<script setup lang="ts">
// One version of a scheme with its drawings. A ballot opens the version that it decides; otherwise it is the latest.
import { computed, ref } from 'vue'
import { call } from '../../api/call'
import FileGallery from '../../parts/FileGallery.vue'
import ListRow from '../../parts/ListRow.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import SumList from '../../parts/SumList.vue'
import { go, goBack, replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { openPaper } from '../../use/files'
import { useQuery } from '../../use/query'
import { phrases } from '../../words/plain'
import { listFacts, listPlannedMoney, sayLine, sayStanding } from '../../words/scheme'
import { sayStale } from '../../words/stale'

const id = ref('')
const version = ref(0)
const { data, at, failed, show } = useQuery(
  () => `scheme.${id.value}.${version.value}`,
  () => call('get', '/api/v1/schemes/{id}', { path: { id: id.value }, query: { version: version.value } }),
)
const facts = computed(() => (data.value ? listFacts(data.value) : []))
const drawings = computed(() =>
  (data.value?.drawings ?? []).map((d) => ({
    path: `/api/v1/schemes/${id.value}/files/${d.file_id}`,
    caption: d.title,
  })),
)
const showVersion = (number: number) => replaceBy('renewal/scheme', { id: id.value, version: String(number) })
const openFullText = () => openPaper(`/api/v1/schemes/${id.value}/scheme.pdf?version=${data.value?.version}`)

onPageLoad((params) => {
  id.value = params.id ?? ''
  version.value = Number(params.version) || 0
  show()
})
</script>
<template>
  <Screen
    v-if="data"
    title="改造方案"
    :who="sayStanding(data)"
    :aloud="[
      data.title,
      ...facts.flatMap((f) => [f.head, f.line]),
      data.project_difference ?? '',
      ...data.contents.flatMap((c) => [c.name, sayLine(c)]),
    ]"
    :strip="sayStale(failed, at)"
  >
    <view class="ask phrased">{{ phrases(data.title) }}</view>
    <view class="facts">
      <template v-for="fact in facts" :key="fact.head">
        <view class="name">{{ fact.head }}</view>
        <view class="value text">{{ fact.line }}</view>
      </template>
    </view>
    <view v-if="data.project_difference" class="paper">
      <view class="sub">钱数后来有变化</view>
      <view class="small">{{ data.project_difference }}这一页是投票时的数。</view>
    </view>
    <view class="paper">
      <view class="sub">{{ drawings.length ? `图纸，共${drawings.length}张` : '这一版没有图纸' }}</view>
      <FileGallery :files="drawings" />
    </view>
    <view class="part">一样一样看</view>
    <view class="paper list first">
      <ListRow v-for="line in data.contents" :key="line.code" :head="line.name" :line="sayLine(line)" still />
    </view>
    <view v-if="data.funds.length || data.gap_fen" class="paper">
      <view class="sub">钱打算从哪里来</view>
      <view class="small">方案里定的数，不是到账的数</view>
      <SumList :sums="listPlannedMoney(data)" />
    </view>
    <view class="paper list">
      <ListRow head="大家的建议" line="看答复，提建议" @open="go('renewal/suggestions', { id })" />
      <ListRow
        v-if="data.version > 1"
        :head="`和第${data.version - 1}版有什么不同`"
        :line="data.reason"
        @open="go('renewal/changes', { id, version: String(data.version) })"
      />
      <ListRow
        v-if="data.approved_version && data.approved_version !== data.version"
        :head="`投票通过的是第${data.approved_version}版`"
        @open="showVersion(data.approved_version)"
      />
      <ListRow
        v-if="data.latest_version > data.version"
        :head="`最新的是第${data.latest_version}版`"
        @open="showVersion(data.latest_version)"
      />
      <ListRow head="看方案全文" line="和打印出来的一样" @open="openFullText" />
    </view>
    <template #foot><button class="do" @click="goBack">知道了</button></template>
  </Screen>
  <Opening v-else title="改造方案" :failed="failed" @again="show" />
</template>
