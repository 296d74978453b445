<script setup lang="ts">
// One screen: bar, who speaks, what it says, and a foot with its button.
import { computed, onMounted, ref, watch } from 'vue'
import { barTop, hasWhiteStatusText, large, scrollToTop, switchSize } from '../platform/screen'
import { goBack } from '../platform/navigate'
import { canSpeak, readAloud, speaking } from '../platform/speech'
import { noteTap, shielded, shieldFromSecondTap } from '../platform/taps'
import { dialog } from '../platform/dialog'
import { useFoot } from '../platform/foot'
import { readTypeScale } from '../platform/typescale'
import { hideUnopened } from '../platform/unopened'
import { splitClauses } from '../words/plain'
import DialogBox from './DialogBox.vue'
import LineIcon from './LineIcon.vue'

const props = defineProps<{
  title: string
  first?: boolean // no way back
  branded?: boolean // the title is the community's name, on its colour
  who?: string
  motto?: boolean // `who` stays on one line, which it has to itself if the tools leave too little room
  whose?: boolean // who it is for stands out: one's home, or somebody else's
  band?: 'sent' | 'unsent' // `who` says whether a report has arrived, on a coloured band
  aloud?: string[] // in the order of sight
  strip?: string
  after?: boolean // nothing is chosen yet: on a small phone the foot comes after the answers, not over them
  last?: boolean // the foot answers the whole page, so it never covers a part of it
  step?: string | number // another value is another screen, such as the next question
  inner?: boolean // 返回 leads to the page's previous step
}>()
const emit = defineEmits<{ back: [] }>()
defineOptions({ options: { virtualHost: true } })
const top = barTop()
const speaks = computed(() => canSpeak && !!props.aloud)
const { crowded, notePress } = useFoot()
readTypeScale()
function begin() {
  hideUnopened()
  notePress(false)
  shieldFromSecondTap()
  scrollToTop()
}
onMounted(begin)
const hasDarkBar = ref(false) // also while the home screen is loading or has failed
onMounted(() => (hasDarkBar.value = hasWhiteStatusText()))
watch(() => props.step, begin)
watch(() => props.after, shieldFromSecondTap) // the foot may come up under the finger
const back = () => (props.inner ? emit('back') : goBack())
</script>
<template>
  <view
    :class="['phone', large ? 'large' : '', crowded ? 'crowded' : '', branded ? 'branded' : '']"
    :data-step="step"
    @touchend="noteTap"
    @mouseup="noteTap"
  >
    <DialogBox />
    <view :class="['bar', hasDarkBar ? 'dark' : '']" role="banner" :aria-hidden="!!dialog" :style="{ paddingTop: top + 'px' }">
      <view class="title" role="heading" aria-level="1"><LineIcon v-if="branded" name="landmark" />{{ title }}</view>
      <button v-if="!first" class="back" @click="back">‹ 返回</button>
    </view>
    <view v-if="strip" class="strip" role="alert">{{ strip }}</view>
    <view
      class="page"
      role="main"
      :aria-hidden="!!dialog"
      @touchend="notePress(false)"
      @mouseup="notePress(false)"
      @keyup="notePress(false)"
    >
      <view :class="['who', band ?? '', motto ? 'motto' : '']">
        <view id="who" :role="band ? 'alert' : undefined" :class="whose ? 'strong' : ''">
          <text v-for="(part, i) in splitClauses(who)" :key="i" :class="part.trim() ? 'whole' : ''">{{ part }}</text>
        </view>
        <view class="tools">
          <slot name="tools" />
          <button v-if="speaks" class="tool" @click="readAloud(aloud!)">
            <view class="pill">{{ speaking ? '停' : '朗读' }}</view>
          </button>
          <button class="tool" @click="switchSize"><view class="pill">{{ large ? '小字' : '大字' }}</view></button>
        </view>
      </view>
      <slot />
    </view>
    <view
      v-if="$slots.foot"
      :class="['foot', after ? 'after' : '', last ? 'last' : '']"
      role="region"
      aria-label="操作"
      aria-live="polite"
      :aria-hidden="!!dialog"
      @click.capture="notePress(true)"
      @keyup="notePress(true)"
    >
      <slot name="foot" />
    </view>
    <view v-if="shielded" class="shield" @touchend.stop="() => {}" @mouseup.stop="() => {}" />
  </view>
</template>
