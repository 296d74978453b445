<script setup lang="ts">
// One's paper differs from one's ballot on the phone, or from another paper: which one stands.
import { computed, ref } from 'vue'
import { call } from '../../api/call'
import { isYesOrNo, listMarkLines, listMarks } from '../../ballot/marks'
import { useDenied } from '../../entries/denied'
import DeniedList from '../../entries/DeniedList.vue'
import NextButton from '../../next/NextButton.vue'
import ChoiceButton from '../../parts/Choice.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { go, replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import { day } from '../../words/dates'
import { beforeResult, choiceWord, homesOf } from '../../words/motion'

const id = ref('')
const stands = ref<'phone' | 'paper' | number>()
const { data: motion, failed, show } = useQuery(() => 'motion.' + id.value, () =>
  call('get', '/api/v1/motions/{id}', { path: { id: id.value } }),
)
const ballot = computed(() => motion.value?.my_ballots.find((b) => b.conflict))
const { running, refused, noNetwork, held, submit, again } = useWrite(
  () => 'conflict.' + id.value,
  () => replaceBy('motion/detail', { id: id.value }),
)
const { denied, showDenied } = useDenied((entry) => entry.act === 'ballot' && entry.voter_id === ballot.value?.voter_id)
const sheets = computed(() => ballot.value?.sheets ?? [])
const options = computed((): { stands: 'phone' | 'paper' | number; label: string; note: string }[] => {
  const paper = ballot.value?.paper
  const said = (choice?: string) => (motion.value && isYesOrNo(motion.value) ? '，' + choiceWord(choice) : '')
  if (sheets.value.length) return sheets.value.map((s) => ({ stands: s.sheet, label: `第${s.sheet}张纸`, note: day(s.signed_on) + said(s.choice) }))
  return [
    { stands: 'phone', label: '手机上投的', note: day(ballot.value?.cast_at ?? 0) + said(ballot.value?.choice) },
    { stands: 'paper', label: '纸上写的', note: paper ? day(paper.signed_on) + said(paper.choice) : '社区收到的那张' },
  ]
})
const differences = computed((): { name: string; values: string[] }[] => {
  const [vote, own] = [motion.value, ballot.value]
  if (!vote || !own) return []
  const compared = own.paper ? [own, own.paper] : sheets.value
  const lines = isYesOrNo(vote) ? [] : compared.map((marked) => listMarkLines(vote, listMarks(vote, marked)))
  const marks = (lines[0] ?? []).map((line, i) => ({ name: line.name.replace(/，选了\d+人$/, ''), values: lines.map((of) => of[i].value) }))
  const wishes = sheets.value.map((s) => vote.items.filter((item) => s.items?.includes(item.code)).map((item) => item.label).join('、') || '没有勾')
  return [...marks, { name: '想改的', values: wishes }].filter((line) => new Set(line.values).size > 1)
})
const places = computed((): string[] => (sheets.value.length ? options.value.map((o) => o.label) : ['手机上', '纸上']))
const chosen = computed(() => options.value.find((o) => o.stands === stands.value)?.label)

onPageLoad((q) => {
  id.value = q.id ?? ''
  show()
  showDenied()
})
function handIn() {
  if (!stands.value || !ballot.value || running.value) return
  submit(`您选的“${chosen.value}”`, 'motion/conflict', 'post', '/api/v1/motions/{id}/ballots/{voter_id}/conflict', {
    path: { id: id.value, voter_id: ballot.value.voter_id },
    body: typeof stands.value === 'number' ? { stands: 'paper', sheet: stands.value } : { stands: stands.value },
  })
}
</script>
<template>
  <NotHandedIn v-if="held" title="投票" :who="ballot ? homesOf(ballot) : ''" :words="held.words" :no-network="noNetwork" @again="again" />
  <Screen
    v-else-if="motion && ballot"
    title="投票"
    :who="homesOf(ballot)"
    :aloud="['您家投了两次，选的不一样，以哪次为准？', ...options.flatMap((o) => [o.label, o.note])]"
    :after="!chosen"
  >
    <view class="ask">您家投了两次，选的不一样，以哪次为准？</view>
    <DeniedList :denied="denied" />
    <ChoiceButton v-for="o in options" :key="o.stands" :label="o.label" :note="o.note" :on="stands === o.stands" @choose="stands = o.stands" />
    <view v-for="d in differences" :key="d.name" class="paper">
      <view class="small">{{ d.name }}</view>
      <view v-for="(value, i) in d.values" :key="i">{{ places[i] }}：<text class="strong">{{ value }}</text></view>
    </view>
    <view class="lead">{{ sheets.length ? '不选，社区就对着纸看哪张在后；分不出来，就都不算。' : '不选，就以手机上的为准。' }}</view>
    <button class="more" @click="go('doubts/entered')">{{ sheets.length ? '都不是我签的' : '那张纸不是我签的' }} ›</button>
    <template #foot>
      <view :class="['say', refused ? 'now' : '']">{{ refused || `${beforeResult(motion)}都可以选` }}</view>
      <button :class="['do', stands && !running ? '' : 'off']" @click="handIn">{{ chosen ? `提交：${chosen}` : '先选一个' }}</button>
    </template>
  </Screen>
  <Screen v-else-if="motion" title="投票" who=" ">
    <view class="ask">已经选好了</view>
    <template #foot><NextButton /></template>
  </Screen>
  <Opening v-else title="投票" :failed="failed" @again="show" />
</template>
