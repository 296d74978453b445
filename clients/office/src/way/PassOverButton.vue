<script setup lang="ts">
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'

// 暂不筹资: the residents' part of a passed scheme is not collected for now, and then stands under 还缺.
const props = defineProps<{ schemeId: string }>()
const passOver = useAction(() => {
  const params = { path: { id: props.schemeId } }
  return want(api.PUT('/api/v1/staff/schemes/{id}/collection', { params, body: { passed_over: true } }))
})
</script>

<template>
  <ActionNote :refused="passOver.refused.value" />
  <button :disabled="passOver.busy.value" @click="passOver.run">暂不筹资</button>
</template>
