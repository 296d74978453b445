<script setup lang="ts">
// One's paper and one's ballot on the phone differ: which one stands.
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
const stands = ref<'phone' | 'paper'>()
const { data: motion, failed, show } = useQuery(() => 'motion.' + id.value, () =>
  call('get', '/api/v1/motions/{id}', { path: { id: id.value } }),
)
const ballot = computed(() => motion.value?.my_ballots.find((b) => b.conflict))
const { running, refused, noNetwork, held, submit, again } = useWrite(
  () => 'conflict.' + id.value,
  () => replaceBy('motion/detail', { id: id.value }),
)
const { denied, showDenied } = useDenied((entry) => entry.act === 'ballot' && entry.voter_id === ballot.value?.voter_id)
const options = computed(() => {
  const paper = ballot.value?.paper
  const said = (choice?: string) => (motion.value && isYesOrNo(motion.value) ? '，' + choiceWord(choice) : '')
  return [
    { stands: 'phone' as const, label: '手机上投的', note: day(ballot.value?.cast_at ?? 0) + said(ballot.value?.choice) },
    { stands: 'paper' as const, label: '纸上写的', note: paper ? day(paper.signed_on) + said(paper.choice) : '社区收到的那张' },
  ]
})
const differences = computed(() => {
  const [vote, own] = [motion.value, ballot.value]
  if (!vote || !own?.paper || isYesOrNo(vote)) return []
  const [phone, paper] = [own, own.paper].map((marked) => listMarkLines(vote, listMarks(vote, marked)))
  const all = phone.map((line, i) => ({ name: line.name.replace(/，选了\d+人$/, ''), phone: line.value, paper: paper[i].value }))
  return all.filter((line) => line.phone !== line.paper)
})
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
    body: { stands: stands.value },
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
      <view>手机上：<text class="strong">{{ d.phone }}</text></view>
      <view>纸上：<text class="strong">{{ d.paper }}</text></view>
    </view>
    <view class="lead">不选，就以手机上的为准。</view>
    <button class="more" @click="go('doubts/entered')">那张纸不是我签的 ›</button>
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
