<script setup lang="ts">
// One question with a few answers. Nothing is chosen at first, so a double tap on the way here submits nothing.
import { computed, ref, type UnwrapNestedRefs } from 'vue'
import type { useWrite } from '../use/write'
import ChoiceButton from './Choice.vue'
import FormScreen from './FormScreen.vue'

const props = defineProps<{
  title: string
  who: string
  question: string
  answers: Record<string, string> // labels by value
  write: UnwrapNestedRefs<ReturnType<typeof useWrite>>
  note?: string // what follows from the answer
  verb?: string // on the button, before the answer; 提交 unless given
}>()
const emit = defineEmits<{ answer: [string] }>()
defineOptions({ options: { virtualHost: true } })
const chosen = ref('')
const button = computed(() => (chosen.value ? `${props.verb ?? '提交'}：${props.answers[chosen.value]}` : '先选一个'))

function choose(value: string) {
  if (!props.write.running) chosen.value = value
}
</script>
<template>
  <FormScreen
    :title="title"
    :who="who"
    :aloud="[question, ...Object.values(answers), note ?? '']"
    :write="write"
    :button="button"
    :step="question"
    :ready="!!chosen"
    @send="emit('answer', chosen)"
  >
    <view class="ask">{{ question }}</view>
    <ChoiceButton
      v-for="(label, value) in answers"
      :key="value"
      :label="label"
      :on="chosen === value"
      @choose="choose(value)"
    />
    <text v-if="note" class="lead plain text block">{{ note }}</text>
    <slot />
  </FormScreen>
</template>
