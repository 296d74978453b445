<script setup lang="ts">
// The green button after an act: the next act, or the way home if none waits.
import { useNextAct } from './nextact'

const props = defineProps<{
  after?: string // this screen's target, if its step stays open (a sum to pay): the button leads to the following one
}>()
defineOptions({ options: { virtualHost: true } })

const { label, load, proceed } = useNextAct(() => props.after)
load()
</script>
<template>
  <button class="do next-act" @click="proceed">{{ label }}</button>
</template>
