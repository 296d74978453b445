<script setup lang="ts">
// A co-owner does not agree with the ballot that stands.
import { computed, ref } from 'vue'
import { call } from '../../api/call'
import MarkList from '../../ballot/MarkList.vue'
import { isYesOrNo } from '../../ballot/marks'
import NextButton from '../../next/NextButton.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { useWrite } from '../../use/write'
import { beforeResult, choiceWord, homesOf } from '../../words/motion'

const place = ref({ id: '', voter_id: '' })
const reason = ref('')
const { data: motion, failed, show } = useQuery(() => 'motion.' + place.value.id, () =>
  call('get', '/api/v1/motions/{id}', { path: { id: place.value.id } }),
)
const ballot = computed(() => motion.value?.my_ballots.find((b) => b.voter_id === place.value.voter_id))
const { running, refused, noNetwork, held, submit, again } = useWrite(() => 'dispute.' + place.value.voter_id, () => undefined)
onPageLoad(async (q) => {
  place.value = { id: q.id ?? '', voter_id: q.voter ?? '' }
  await show()
  place.value.voter_id ||= motion.value?.my_ballots.find((b) => b.disputed)?.voter_id ?? ''
})
const plain = computed(() => !motion.value || isYesOrNo(motion.value))
const head = computed(() => `您家现在投的${plain.value ? `是“${choiceWord(ballot.value?.choice)}”` : '票在下面'}，您为什么不同意？`)
const object = () =>
  reason.value.trim() &&
  submit('您的不同意见', 'motion/dispute', 'post', '/api/v1/motions/{id}/ballots/{voter_id}/dispute', {
    path: place.value,
    body: { reason: reason.value },
  })
const withdraw = () =>
  submit('收回', 'motion/dispute', 'delete', '/api/v1/motions/{id}/ballots/{voter_id}/dispute', { path: place.value })
</script>
<template>
  <NotHandedIn v-if="held" title="投票" :who="ballot ? homesOf(ballot) : ' '" :words="held.words" :no-network="noNetwork" @again="again" />
  <Screen v-else-if="motion && ballot?.disputed" title="投票" :who="homesOf(ballot)" :aloud="['您家的意见还不一样']">
    <view class="ask">您家的意见还不一样</view>
    <view class="lead plain">商量好以前，您家这一票先不算。{{ beforeResult(motion) }}商量好就行。</view>
    <template v-if="ballot.dispute?.own">
      <view class="lead">商量好了，您收回意见，原来的票就算数。</view>
      <button class="more" @click="withdraw">商量好了，收回我的意见 ›</button>
    </template>
    <view v-else class="lead">商量好了，请提意见的房主收回，或者大家在一张纸上签名，交到社区。</view>
    <template #foot><NextButton :after="place.id" /></template>
  </Screen>
  <Opening v-else-if="!motion" title="投票" :failed="failed" @again="show" />
  <Screen v-else title="投票" :who="ballot ? homesOf(ballot) : ' '" :aloud="[head]">
    <view class="ask">{{ head }}</view>
    <view class="field"><textarea v-model="reason" class="input words" :aria-label="head" :maxlength="500" /></view>
    <view class="lead">家里其他房主会知道。商量好以前，您家这一票先不算。</view>
    <MarkList v-if="motion && ballot && !plain" :vote="motion" :ballot="ballot" />
    <template #foot>
      <view v-if="refused" class="say now">{{ refused }}</view>
      <button :class="['do', reason.trim() && !running ? '' : 'off']" @click="object">{{ running ? '正在交' : '提出不同意见' }}</button>
    </template>
  </Screen>
</template>
