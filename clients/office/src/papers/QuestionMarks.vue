<script setup lang="ts">
import { nextTick, ref } from 'vue'
import type { Question } from '../assemblies/questions'
import ChoiceKeys from './ChoiceKeys.vue'
import { INVALID } from './choices'
import type { Marks } from './marks'
import QuestionBoxes from './QuestionBoxes.vue'

// What stands on the paper of an assembly or an election: the ticks, or why all of it is invalid.
defineProps<{ questions: Question[] }>()
defineEmits<{ enter: [] }>()
const marks = defineModel<Marks>({ required: true })
const boxes = ref<InstanceType<typeof QuestionBoxes>>()

async function toggleInvalid() {
  marks.value.choice = marks.value.choice ? undefined : 'invalid'
  await nextTick()
  boxes.value?.focus()
}
defineExpose({ focus: () => boxes.value?.focus() })
</script>

<template>
  <div class="marks" @keydown.w.exact.prevent="toggleInvalid">
    <ChoiceKeys
      v-if="marks.choice === 'invalid'"
      v-model="marks.invalid_reason"
      :choices="INVALID"
      label="整张无效的原因"
      takes-focus
      @keydown.enter.prevent="$emit('enter')"
    />
    <QuestionBoxes
      v-else
      ref="boxes"
      v-model="marks.ticks"
      :questions="questions"
      @keydown.enter.prevent="$emit('enter')"
    />
    <p class="whole">
      <button type="button" class="link" @click="toggleInvalid">
        {{ marks.choice ? '改为逐项录入' : '整张无效' }} <span class="key-cap">W</span>
      </button>
    </p>
  </div>
</template>

<style scoped>
.marks {
  margin-top: 6px;
}
.whole {
  position: sticky;
  bottom: -6px;
  width: max-content;
  margin: 4px 0 0 auto;
  background: var(--surface);
}
</style>
