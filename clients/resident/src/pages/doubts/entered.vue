<script setup lang="ts">
// All that staff entered in one's name, and the denial of one entry (不是我签的).
import { onShow } from '@dcloudio/uni-app'
import { computed, reactive, ref } from 'vue'
import { call } from '../../api/call'
import { findWaiting } from '../../api/write'
import NextButton from '../../next/NextButton.vue'
import FormScreen from '../../parts/FormScreen.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import { sayAct, sayAnswer, sayNo, sayPlace, verbOf, type Entry } from '../../words/entries'
import { sayStale } from '../../words/stale'
import EntryCard from './EntryCard.vue'

const title = '替您登记的'
const { data, at, failed, show } = useQuery(
  () => 'ownEntries',
  () => call('get', '/api/v1/me/entries', {}),
)
onShow(show)

const chosenId = ref('')
const view = ref<'read' | 'deny' | 'seen'>('read')
const words = ref('')
const entries = computed(() => data.value?.items ?? [])
const chosen = computed(() => entries.value.find((entry) => entry.id === chosenId.value))
const shown = computed(() => (chosen.value ? [chosen.value] : entries.value))
const isAsking = computed(() => shown.value.some((entry) => !entry.status))
const verb = computed(() => [...new Set(shown.value.map(verbOf))].join('或'))
const question = computed(() => `这个不是您${verb.value}的？`)
const advice = computed(() => `也问问家里别的房主${verb.value}过没有。交上去以后，街道查实了才作废。`)
const head = computed(() =>
  isAsking.value ? `${shown.value.length > 1 ? '这些' : '这'}是您家${verb.value}的吗？` : `您家说没有${verb.value}过的`,
)
const aloud = computed(() => [
  head.value,
  ...shown.value.flatMap((entry) => [
    entry.title,
    sayAct(entry),
    ...(entry.details ?? []),
    sayPlace(entry),
    ...sayAnswer(entry),
  ]),
])

const nameWrite = (id: string): string => 'denial.' + id
const isUnsent = (entry: Entry): boolean => !!findWaiting(nameWrite(entry.id))
const write = reactive(
  useWrite<Pick<Entry, 'id' | 'status'>>(
    () => nameWrite(chosenId.value),
    (denial) => {
      if (chosen.value?.id === denial.id) chosen.value.status = denial.status
    },
  ),
)

onPageLoad((params) => choose(params.id ?? '', params.deny ? 'deny' : 'read'))

function choose(id: string, next: typeof view.value = 'read'): void {
  if (write.running) return
  chosenId.value = id
  view.value = next
  words.value = ''
  write.refused = ''
}

function deny(): void {
  write.submit(`您说的“${sayNo(chosen.value)}”`, 'doubts/entered', 'post', '/api/v1/me/entries/{entry_id}/denial', {
    path: { entry_id: chosenId.value },
    body: { words: words.value },
  })
}
</script>
<template>
  <Opening v-if="!data" :title="title" :failed="failed" @again="show" />
  <MessageScreen
    v-else-if="!entries.length"
    :title="title"
    who=" "
    head="没有查到替您登记的票和签字"
    line="只有核对过身份的房主，才查得到自己名下的。有疑问，请带上身份证到社区或街道问。"
  />
  <MessageScreen
    v-else-if="chosen && view === 'seen'"
    :title="title"
    :who="chosen.label"
    head="记下了，首页不再问这一项"
    line="以后发现不对，到“我家”的“替我登记的票和签字”里说。"
  />
  <FormScreen
    v-else-if="chosen && view === 'deny' && !chosen.status"
    :title="title"
    :who="chosen.label"
    :aloud="[question, chosen.title, sayAct(chosen), advice]"
    :write="write"
    :button="'提交：' + sayNo(chosen)"
    ready
    @send="deny"
  >
    <view class="ask">{{ question }}</view>
    <view class="paper">
      <view class="strong">{{ chosen.title }}</view>
      <view>{{ sayAct(chosen) }}</view>
    </view>
    <view class="lead plain">{{ advice }}</view>
    <button class="more" @click="choose(chosenId)">点错了，不交 ›</button>
    <view class="field">
      <view class="small">想对街道说的（选填）</view>
      <textarea v-model="words" class="input words" aria-label="想对街道说的（选填）" :maxlength="500" />
    </view>
  </FormScreen>
  <Screen
    v-else
    :title="title"
    who="工作人员登记在您名下的"
    :aloud="aloud"
    :strip="sayStale(failed, at)"
    :step="chosenId"
  >
    <view class="ask">{{ head }}</view>
    <EntryCard
      v-for="entry in shown"
      :key="entry.id"
      :entry="entry"
      :unsent="isUnsent(entry)"
      @deny="choose(entry.id, 'deny')"
      @seen="choose(entry.id, 'seen')"
    />
    <button v-if="shown.length < entries.length" class="more" @click="choose('')">
      看全部{{ entries.length }}项 ›
    </button>
    <template v-if="!isAsking" #foot><NextButton /></template>
  </Screen>
</template>
