<script setup lang="ts">
// Something is wrong: say it, photograph it, or type it.
import { computed } from 'vue'
import { findWaiting } from '../../api/write'
import Screen from '../../parts/Screen.vue'
import { shrinking } from '../../platform/media'
import { go } from '../../platform/navigate'
import TermsPrompt from '../../platform/TermsPrompt.vue'
import UnsentCards from '../../report/UnsentCards.vue'
import { readSeenHome } from '../../use/home'
import { photos, recording, releaseMicrophoneOnLeave, speak, voice, voiceTrouble } from '../../use/report'
import { withoutTerms } from '../../words/complaint'

releaseMicrophoneOnLeave()
const isStranger = !readSeenHome()?.homes.length
const words = computed(() => (recording.value ? '正在听，说完按一下' : voice.value ? '录好了，下一步' : '按一下，说话'))
async function say() {
  if (voice.value || (await speak())) go('report/check')
}
async function photograph() {
  await photos.take()
  if (photos.pictures.value.length) go('report/check')
}
</script>
<template>
  <Screen v-if="findWaiting('report')" title="反映问题" who="上一件发出去，才能说下一件"><UnsentCards /></Screen>
  <Screen v-else title="反映问题" who="反映问题" :aloud="['出了什么事？', '说本地话也行，工作人员会听录音。', words, '拍张照片', '我来打字']">
    <view class="ask">出了什么事？</view>
    <view :class="['lead', voiceTrouble ? 'now' : '']">{{ voiceTrouble || '说本地话也行，工作人员会听录音。' }}</view>
    <button class="do speak" aria-live="polite" @click="say">{{ words }}</button>
    <button class="do calm snap" @click="photograph">{{ shrinking ? '正在处理照片' : '拍张照片' }}</button>
    <button class="do calm type" @click="go('report/check')">我来打字</button>
    <template v-if="isStranger">
      <view class="lead small text">说的、拍的、写的会先传到系统，您交了才有人看。</view>
      <TermsPrompt :instead="withoutTerms" />
    </template>
  </Screen>
</template>
<style>
.phone .speak { min-height: 190px; margin-top: 22px; font-size: calc(32 * var(--px)); }
.phone .do + .snap { min-height: 110px; margin-top: 14px; }
.phone .type { min-height: 72px; }
@media (max-height: 700px) { .phone .speak { min-height: 150px; } .phone .do + .snap { min-height: 84px; } }
</style>
