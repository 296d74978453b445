<script setup lang="ts">
// A question that binds nobody, with equal answers that one tap sends.
import type { UnwrapNestedRefs } from 'vue'
import Screen from '../../parts/Screen.vue'
import type { useWrite } from '../../use/write'

defineProps<{
  who: string
  aloud: string[]
  question?: string // above the answers, unless the page itself asks it
  note?: string // what the answers do not mean
  answers: Record<string, string> // labels by value
  write: UnwrapNestedRefs<ReturnType<typeof useWrite>>
}>()
defineEmits<{ answer: [string] }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <Screen title="加装电梯" :who="who" :aloud="[...aloud, note ?? '', question ?? '', ...Object.values(answers)]">
    <slot />
    <template #foot>
      <view v-if="write.slow" class="say strong">网慢，还在交。不用再按</view>
      <view v-else-if="write.refused" class="say now">{{ write.refused }}</view>
      <view v-else-if="note" class="say">{{ note }}</view>
      <view v-if="question" class="sub lift-question">{{ question }}</view>
      <view :class="['answer-row', question ? '' : 'equal']">
        <button
          v-for="(label, value) in answers"
          :key="value"
          :class="['do', write.running ? 'off' : 'calm']"
          @click="write.running || $emit('answer', value)"
        >
          {{ label }}
        </button>
      </view>
    </template>
  </Screen>
</template>
