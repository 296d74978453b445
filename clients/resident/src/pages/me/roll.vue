<script setup lang="ts">
// Before a vote: whether the roll has one's homes right.
import { computed, ref } from 'vue'
import { call, type Schema } from '../../api/call'
import MessageScreen from '../../parts/MessageScreen.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { writeStored } from '../../platform/store'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import { area } from '../../words/amounts'
import { endDay } from '../../words/dates'
import { shortTitle } from '../../words/plain'

type Entry = Schema['ResidentCheckBody']
const id = ref('')
const wrong = ref<Entry>() // the home that one writes about
const isChecked = ref(false)
const words = ref('')
const { data, failed, show } = useQuery(() => 'checks', () => call('get', '/api/v1/me/roll-checks', {}))
const entries = computed(() => data.value?.items.filter((e) => e.motion_id === id.value) ?? [])
const { running, refused, noNetwork, held, submit, again } = useWrite(() => 'roll.' + id.value, () => (wrong.value = undefined))
const answers = { open: '您说不对，社区正在查', mended: '社区改好了', kept: '社区查过，没有改' }

onPageLoad((q) => {
  id.value = q.id ?? ''
  show()
})
const factsOf = (e: Entry) => [
  { name: '房子', value: e.label },
  { name: '房主', value: e.owners_masked || '名册上没有' },
  { name: '面积', value: e.area_m2 ? area(e.area_m2) : '名册上没有' },
]
function isRight() {
  writeStored('checked.' + id.value, true)
  isChecked.value = true
}
function handIn() {
  if (!words.value.trim() || running.value) return
  submit('您说的', 'me/roll', 'post', '/api/v1/motions/{id}/roll-reports', {
    path: { id: id.value },
    body: { property_id: wrong.value!.property_id, words: words.value },
  })
}
</script>
<template>
  <NotHandedIn v-if="held" title="核对" who="投票以前的核对" :words="held.words" :no-network="noNetwork" @again="again" />
  <MessageScreen v-else-if="isChecked" title="核对" who="投票以前的核对" head="核对完了" />
  <Screen v-else-if="wrong" title="核对" :who="wrong.label" :aloud="['哪里不对？', '社区查了会答复您。']">
    <view class="ask">哪里不对？</view>
    <view class="field">
      <textarea
        v-model="words"
        class="input words"
        aria-label="哪里不对"
        :maxlength="500"
        placeholder-class="hint"
        placeholder="比如：面积不对"
      />
    </view>
    <view class="lead">社区查了会答复您。</view>
    <template #foot>
      <view v-if="refused" class="say now">{{ refused }}</view>
      <button :class="['do', words.trim() && !running ? '' : 'off']" @click="handIn">{{ running ? '正在交' : '交给社区' }}</button>
    </template>
  </Screen>
  <Screen
    v-else-if="entries.length"
    title="核对"
    :who="shortTitle(entries[0].title)"
    :aloud="['名册上这样写，对不对？', ...entries.flatMap((e) => factsOf(e).flatMap((f) => [f.name, f.value])), '都对']"
  >
    <view class="ask">名册上这样写，对不对？</view>
    <view v-for="e in entries" :key="e.property_id" class="paper">
      <view class="facts first">
        <template v-for="f in factsOf(e)" :key="f.name"><view class="name">{{ f.name }}</view><view class="value">{{ f.value }}</view></template>
      </view>
      <template v-for="r in e.reports" :key="r.id">
        <view class="lead">{{ answers[r.status] }}</view>
        <view v-if="r.answer" class="quote">{{ r.answer }}</view>
      </template>
      <button class="more" @click="wrong = e">这里不对 ›</button>
    </view>
    <template #foot>
      <view class="say">投票按面积和人数算，{{ endDay(entries[0].until) }}前可以改</view>
      <button class="do" @click="isRight">都对</button>
    </template>
  </Screen>
  <MessageScreen v-else-if="data" title="核对" who=" " head="核对已经结束了" />
  <Opening v-else title="核对" :failed="failed" @again="show" />
</template>
