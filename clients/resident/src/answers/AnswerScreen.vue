<script setup lang="ts">
// What became of an answer that the community checks afterwards. It is the same whether her name is listed or not.
import { computed } from 'vue'
import NextButton from '../next/NextButton.vue'
import CallRow from '../parts/CallRow.vue'
import ForwardButton from '../parts/ForwardButton.vue'
import ListRow from '../parts/ListRow.vue'
import Screen from '../parts/Screen.vue'
import { go } from '../platform/navigate'
import { sayHowTold } from '../platform/news'
import type { Binding } from '../use/request'
import { moment } from '../words/dates'
import { isBeforeClose, sayState, type Matter } from './matters'

const props = defineProps<{
  title: string
  request: Binding
  matter: Matter
  chosen?: string
  link: string
  result?: string
}>()
const emit = defineEmits<{ change: [] }>()
defineOptions({ options: { virtualHost: true } })

const words = computed(() => sayState(props.matter))
const waits = computed(() => props.matter.state === 'waiting')
const isOpen = computed(() => isBeforeClose(props.matter))
const given = computed(() => (props.chosen ? `您选了：${props.chosen}` : '您答好了'))

// What the pages that find a home need to lead back to this question.
const wayBack = computed(() => {
  const { motion_id: motion, survey_id: survey } = props.matter
  const { estate_id: estate, estate: name } = props.request
  return { estate, name, motion, scene: survey && 'q:' + survey, answer: 'now' }
})
</script>
<template>
  <Screen
    :title="title"
    first
    :who="`${request.estate} ${request.label}`"
    :aloud="[words.head, words.line, waits ? given : matter.title, result ?? '']"
  >
    <view :class="['ask', matter.state === 'accepted' ? 'huge good' : '']">{{ words.head }}</view>
    <view class="lead plain">{{ words.line }}</view>
    <view v-if="waits" class="paper past">
      <view class="event">
        <view class="strong">{{ given }}</view>
        <view v-if="matter.answered_at" class="small">{{ moment(matter.answered_at) }}</view>
      </view>
      <view class="event">
        <view class="good">等社区核对</view>
        <view class="small">核对时看不到您选了什么</view>
      </view>
      <view class="event">核对完{{ sayHowTold('answer_decided') }}</view>
    </view>
    <view v-else class="paper text">{{ matter.title }}</view>
    <view v-if="result" class="paper strong">{{ result }}</view>
    <view v-if="!waits && request.telephone" class="paper list">
      <CallRow name="社区电话" :number="request.telephone" />
    </view>
    <view v-if="waits" class="paper list">
      <ListRow v-if="matter.can_answer" head="想改一改" line="没核对、没截止，就可以改" @open="emit('change')" />
      <ListRow v-else head="已经截止，不能再改" still />
      <ListRow
        v-if="!request.contact_phone_masked"
        head="留个电话"
        line="社区有疑问，好联系您"
        @open="go('bind/request', { id: request.id, contact: '1' })"
      />
    </view>
    <view v-if="isOpen">
      <ForwardButton v-if="matter.state !== 'not_counted'" :link="link" />
      <button class="more" @click="go('bind/stair', wayBack)">我还有别的房子 ›</button>
    </view>
    <button class="more" @click="go('me/move', { id: request.id, ...(isOpen ? wayBack : {}) })">
      不是这一户，去掉 ›
    </button>
    <template #foot><NextButton /></template>
  </Screen>
</template>
