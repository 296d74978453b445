<script setup lang="ts">
// The code that hangs in the room of a meeting: one came.
import { computed, ref } from 'vue'
import type { Schema } from '../../api/call'
import NextButton from '../../next/NextButton.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Screen from '../../parts/Screen.vue'
import { onPageLoad } from '../../platform/params'
import { findHome } from '../../use/scanned'
import { useWrite } from '../../use/write'

const meeting = ref<Schema['ResidentShownMeeting']>()
const code = ref('')
const { running, refused, refusedCode, noNetwork, held, submit, again } = useWrite<Schema['ResidentShownMeeting']>(() => 'meeting.' + code.value, (m) => (meeting.value = m))
const head = computed(() => (running.value ? '正在签到' : refused.value || '签到了'))
onPageLoad((q) => {
  code.value = (q.scene ?? '').replace(/^s:/, '')
  submit('签到', 'meeting/sign', 'post', '/api/v1/meetings/sign-in', { body: { code: code.value } })
})
</script>
<template>
  <NotHandedIn v-if="held" title="签到" who="开会签到" :words="held.words" :no-network="noNetwork" @again="again" />
  <Screen v-else title="签到" :who="meeting?.title ?? '开会签到'" :aloud="[head]">
    <view :class="['ask', meeting ? 'good' : '']">{{ head }}</view>
    <button v-if="refusedCode === 'not_invited'" class="more" @click="findHome({ scene: 's:' + code })">找到您家，再用手机签到 ›</button>
    <template #foot><NextButton /></template>
  </Screen>
</template>
