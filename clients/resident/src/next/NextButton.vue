<script setup lang="ts">
// The green button after an act: the next act, or the way home if none waits.
import { computed } from 'vue'
import { call } from '../api/call'
import { answered } from '../api/write'
import { goHome, replaceBy } from '../platform/navigate'
import { useQuery } from '../use/query'
import { findPlace, listParams } from './steps'

const props = defineProps<{
  after?: string // this screen's target, if its step stays open (a sum to pay): the button leads to the following one
}>()
defineOptions({ options: { virtualHost: true } })

const { data: home, at, show } = useQuery(
  () => 'home',
  () => call('get', '/api/v1/me/home', {}),
)
show()

const step = computed(() => {
  if (at.value < answered.value) return undefined // it may still list what was just done
  const steps = home.value?.next ?? []
  return steps[steps.findIndex((s) => s.target_id === props.after) + 1]
})

function proceed(): void {
  if (step.value) replaceBy(findPlace(step.value).page, listParams(step.value))
  else goHome()
}
</script>
<template>
  <button class="do next-act" @click="proceed">{{ step ? `下一件：${step.button}` : '好了' }}</button>
</template>
