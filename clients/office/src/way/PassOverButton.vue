<script setup lang="ts">
import { useAction } from '../api/action'
import { api, want, writeCount } from '../api/client'
import { useQuery } from '../api/query'
import { writeTo } from '../drafts/useEdit'
import ActionNote from '../parts/ActionNote.vue'

// 暂不筹资: the residents' part of a passed scheme is not collected for now, and then stands under 还缺.
const props = defineProps<{ schemeId: string }>()
const getParams = () => ({ path: { id: props.schemeId } })
const scheme = useQuery(() => {
  void writeCount.value // the next step beside the button is then loaded again too
  return want(api.GET('/api/v1/staff/schemes/{id}', { params: getParams() }))
})
const passOver = useAction(() => {
  const request = { params: getParams(), body: { passed_over: true } }
  return want(writeTo(scheme.data.value!).PUT('/api/v1/staff/schemes/{id}/collection', request))
})
</script>

<template>
  <ActionNote :refused="passOver.refused.value ?? scheme.failed.value" />
  <button :disabled="passOver.busy.value || !scheme.data.value" @click="passOver.run">暂不筹资</button>
</template>
