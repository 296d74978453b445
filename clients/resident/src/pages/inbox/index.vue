<script setup lang="ts">
// Messages: what one has to do, then the rest. A push opens this page, which leads on to the message's own.
import { onShow, onUnload } from '@dcloudio/uni-app'
import { computed, watch } from 'vue'
import { call } from '../../api/call'
import { loadAllPages } from '../../api/pages'
import { answered } from '../../api/write'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { go, goHome, replaceBy } from '../../platform/navigate'
import { onPageLoad, type PageParams } from '../../platform/params'
import { inEstate } from '../../use/estates'
import { useQuery } from '../../use/query'
import { reportRead, wasOpened } from '../../use/visits'
import { near } from '../../words/dates'
import { findOwnPage, isAboutEntry, makeRow, type Row } from '../../words/inbox'

const { data, failed, show, refresh } = useQuery(() => 'inbox', () => loadAllPages((page) => call('get', '/api/v1/inbox', { query: page })))
const rows = computed(() => data.value?.items.map((m) => ({ ...makeRow(m), isNew: !m.read_at && !wasOpened(m) })) ?? [])
const groups = computed(() =>
  [
    { name: '等您办', rows: rows.value.filter((r) => r.message.asks) },
    { name: '请您核对', rows: rows.value.filter((r) => !r.message.asks && isAboutEntry(r.message)) },
    { name: '看看就行', rows: rows.value.filter((r) => !r.message.asks && !isAboutEntry(r.message)) },
  ].filter((g) => g.rows.length),
)
watch(rows, () => rows.value.filter((r) => !r.isNew && !r.message.read_at).forEach((r) => reportRead(r.message)))

let pushed: PageParams = {} // the message whose push was tapped
let ledOn = false
onPageLoad((params) => (pushed = params))
onShow(load)

async function load() {
  if (!pushed.about) return show()
  await refresh() // the stored list is older than the push
  if (failed.value) return data.value ? undefined : show()
  const about = rows.value.filter((r) => r.message.about.id === pushed.about)
  const row = about.find((r) => r.message.kind === pushed.kind) ?? about[0] // a later one may have taken its place
  pushed = {}
  if (!row?.page || row.detail || !findOwnPage(row.message)) return // only this list has its words
  ledOn = true
  reportRead(row.message)
  replaceBy(row.page, row.params)
}

function open(row: Row) {
  if (row.page === 'home/index') goHome()
  else if (row.page) go(row.page, row.params)
}

// Whoever has seen the list has seen what is new on it; a failure only leaves it marked.
onUnload(() => {
  if (ledOn || !rows.value.some((r) => r.isNew)) return
  call('post', '/api/v1/inbox/read', {}).then(() => (answered.value = Date.now()), () => undefined)
})
</script>
<template>
  <Opening v-if="!data" title="消息" :failed="failed" @again="load" />
  <Screen v-else title="消息" who="消息" :aloud="groups.length ? groups.flatMap((g) => [g.name, ...g.rows.flatMap((r) => (r.detail ? [r.head, r.detail] : [r.head]))]) : ['还没有消息']">
    <view v-if="!rows.length" class="ask">还没有消息</view>
    <template v-for="(g, i) in groups" :key="g.name">
      <view :class="['part', i ? '' : 'top']">{{ g.name }}</view>
      <view class="paper list first">
        <button v-for="r in g.rows" :key="r.message.id" :class="['row', r.page ? '' : 'still']" @click="open(r)">
          <view>
            <view class="strong">{{ r.head }}</view>
            <view v-if="r.detail" class="small text">{{ r.detail }}</view>
            <view class="small"><text v-if="r.isNew" class="new">新</text>{{ inEstate(r.message.place_id, near(r.message.at)) }}</view>
          </view>
        </button>
      </view>
    </template>
  </Screen>
</template>
<style>
.part.top { margin-top: 4px; }
</style>
