<script setup lang="ts">
import { useAction } from '../api/action'
import { saveFile } from '../api/files'

// A button that saves a file made by the server, and shows a refusal beside itself.
defineOptions({ inheritAttrs: false })
const props = defineProps<{ name: string; load: () => Parameters<typeof saveFile>[0] }>()
const download = useAction(() => saveFile(props.load(), props.name))
</script>

<template>
  <button type="button" v-bind="$attrs" :disabled="download.busy.value" @click="download.run"><slot /></button>
  <span v-if="download.refused.value" class="late" role="alert">
    {{ download.refused.value.problem.errors?.[0]?.message ?? download.refused.value.message }}
  </span>
</template>
