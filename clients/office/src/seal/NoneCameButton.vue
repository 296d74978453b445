<script setup lang="ts">
import { useAction } from '../api/action'
import { tick } from '../checklist/checklist'
import ActionNote from '../parts/ActionNote.vue'

// Says that none of the printed papers came back.
defineOptions({ inheritAttrs: false })
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ said: [] }>()

const say = useAction(async () => {
  await tick(props.id, 'enter_papers')
  emit('said')
})
</script>

<template>
  <button type="button" v-bind="$attrs" :disabled="say.busy.value" @click="say.run">没有纸质的</button>
  <ActionNote :refused="say.refused.value" />
</template>
