<script setup lang="ts">
// A screen that submits one thing: its button, the server's refusal, and what to do when nobody answers.
import type { UnwrapNestedRefs } from 'vue'
import type { useWrite } from '../use/write'
import NotHandedIn from './NotHandedIn.vue'
import Screen from './Screen.vue'

const props = defineProps<{
  title: string
  who: string
  aloud: string[]
  write: UnwrapNestedRefs<ReturnType<typeof useWrite>>
  button: string
  ready: boolean
  hint?: string
  pinned?: boolean // the foot holds the answers and stays in sight
  step?: string // another value is another screen
  mistake?: string // in what was typed
}>()
const emit = defineEmits<{ send: [] }>()
defineOptions({ options: { virtualHost: true } })

function send() {
  if (props.ready && !props.write.running) emit('send')
}
</script>
<template>
  <NotHandedIn
    v-if="write.held"
    :title="title"
    :who="who"
    :words="write.held.words"
    :no-network="write.noNetwork"
    @again="write.again()"
  />
  <Screen v-else :title="title" :who="who" :aloud="aloud" :step="step" :after="!ready && !pinned">
    <slot />
    <template #foot>
      <view v-if="write.slow" class="say strong">网慢，还在交。不用再按</view>
      <view v-else-if="mistake || write.refused" class="say now">{{ mistake || write.refused }}</view>
      <view v-else-if="hint" class="say">{{ hint }}</view>
      <slot name="answers" />
      <button :class="['do', ready && !write.running ? '' : 'off']" @click="send">
        {{ write.running ? '正在交' : button }}
      </button>
    </template>
  </Screen>
</template>
