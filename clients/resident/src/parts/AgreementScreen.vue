<script setup lang="ts">
// A lift's agreement in plain lines, with the full text one tap away. The answers stay in sight, unless the
// office has added clauses: they then follow the last one, so that nobody signs without passing it.
import { computed, type UnwrapNestedRefs } from 'vue'
import DeniedList from '../entries/DeniedList.vue'
import NextButton from '../next/NextButton.vue'
import { go } from '../platform/navigate'
import type { useWrite } from '../use/write'
import { sayAdvanceSums } from '../words/advance'
import { yuan } from '../words/amounts'
import { paysFirst, priceOf, sayOwnPaper, sayStanding, type Share } from '../words/liftsteps'
import AdvanceSums from './AdvanceSums.vue'
import NotHandedIn from './NotHandedIn.vue'
import OwnSum from './OwnSum.vue'
import Screen from './Screen.vue'

const props = defineProps<{
  title: string
  mine: Share
  write: UnwrapNestedRefs<ReturnType<typeof useWrite>>
  isRevised: boolean // an earlier version was shown on this page
  head: string // the question, or where the home stands
  line?: string
  answers?: { yes: string; no: string; hint: string } // absent where there is nothing to answer
}>()
const emit = defineEmits<{ answer: [boolean] }>()
defineOptions({ options: { virtualHost: true } })

const REVISED = '协议改过了，请重新看'
const summary = computed(() => (props.mine.ended ? undefined : props.mine.summary))
const notes = computed(() => [props.line ?? '', sayOwnPaper(props.mine), sayStanding(props.mine)].filter(Boolean))
const lines = computed(() => [
  ...(summary.value?.lines ?? []).map((line) => ({ ...line, isAdded: false })),
  ...(summary.value?.clauses ?? []).map((text) => ({ topic: '另加', text, isAdded: true })),
])
const followsClauses = computed(() => !!props.answers && !!summary.value?.clauses?.length)
const price = computed(() => {
  if (paysFirst(props.mine)) return sayAdvanceSums(props.mine)
  return props.mine.share_fen ? [`您家出${yuan(priceOf(props.mine))}`] : []
})
const aloud = computed(() => [
  props.isRevised ? REVISED : '',
  props.head,
  ...notes.value,
  ...(summary.value ? price.value : []),
  ...lines.value.map(({ topic, text }) => `${topic}，${text}`),
  props.answers?.hint ?? '',
])
const progress = computed(() => (props.write.slow ? '网慢，还在交。不用再按' : props.write.running ? '正在交' : ''))
const openText = () => go('text/paper', { plan: props.mine.plan_id, version: String(props.mine.version) })
</script>
<template>
  <NotHandedIn
    v-if="write.held"
    :title="title"
    :who="mine.label"
    :words="write.held.words"
    :no-network="write.noNetwork"
    @again="write.again()"
  />
  <Screen v-else :title="title" :who="mine.label" :aloud="aloud" :step="mine.version + head" :last="followsClauses">
    <DeniedList :denied="mine.denied" />
    <view v-if="isRevised" class="sub now agreement-note">{{ REVISED }}</view>
    <view v-if="head" class="ask agreement-note">{{ head }}</view>
    <view v-for="note in notes" :key="note" class="text agreement-note">{{ note }}</view>
    <slot />
    <view v-if="summary" class="agreement">
      <AdvanceSums v-if="paysFirst(mine)" :own="mine" brief />
      <view v-else-if="mine.share_fen" class="agreement-sum"><OwnSum name="您家出" :fen="priceOf(mine)" /></view>
      <view v-for="(each, i) in lines" :key="i" :class="['agreement-line', each.isAdded ? 'added' : '']">
        <view class="agreement-topic">{{ each.topic }}</view>
        <view class="text agreement-words">{{ each.text }}</view>
      </view>
    </view>
    <button v-if="!sayOwnPaper(mine) && !mine.shares_hidden" class="more" @click="openText">看协议全文 ›</button>
    <template #foot>
      <view v-if="progress || write.refused || answers" :class="['say', write.refused ? 'now' : '']">
        {{ progress || write.refused || answers?.hint }}
      </view>
      <view v-if="answers" class="pair answer-row">
        <button :class="['do', write.running ? 'off' : 'calm']" @click="emit('answer', false)">{{ answers.no }}</button>
        <button :class="['do', write.running ? 'off' : '']" @click="emit('answer', true)">{{ answers.yes }}</button>
      </view>
      <NextButton v-else />
    </template>
  </Screen>
</template>
