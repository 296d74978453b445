<script setup lang="ts">
import { computed, ref, useId, watchPostEffect } from 'vue'

// A text field that shows its problem beneath it, and keeps its form from being submitted meanwhile.
defineOptions({ inheritAttrs: false })
const props = defineProps<{
  problem?: string
  isUnfinished?: boolean // more typing may solve the problem, so it is shown only once the field is left
  multiline?: boolean
}>()
const text = defineModel<string>({ required: true })
const field = ref<HTMLInputElement | HTMLTextAreaElement>()
const hasFocus = ref(false)
const problemId = useId()
const isShown = computed(() => !!props.problem && !(props.isUnfinished && hasFocus.value))
const aria = computed(() => (isShown.value ? { 'aria-invalid': true, 'aria-describedby': problemId } : {}))
const listeners = {
  focus: () => (hasFocus.value = true),
  blur: () => (hasFocus.value = false),
  invalid: () => field.value?.closest('details')?.setAttribute('open', ''),
}
watchPostEffect(() => field.value?.setCustomValidity(props.problem ?? ''))
</script>

<template>
  <textarea v-if="multiline" ref="field" v-model="text" v-bind="{ ...aria, ...$attrs }" v-on="listeners" />
  <input v-else ref="field" v-model="text" v-bind="{ ...aria, ...$attrs }" v-on="listeners" />
  <small v-if="isShown" :id="problemId" class="late problem" role="alert">{{ problem }}</small>
</template>

<style scoped>
[aria-invalid] {
  border-color: var(--seal);
}
.problem {
  display: block;
  font-size: 13px;
  text-align: left;
  white-space: normal;
}
</style>
