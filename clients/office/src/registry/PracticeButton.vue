<script setup lang="ts">
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import ActionNote from '../parts/ActionNote.vue'
import { makePractice } from './practice'

const router = useRouter()
const practise = useAction(async () => {
  await makePractice()
  await router.push('/estates')
})
</script>

<template>
  <button :disabled="practise.busy.value" @click="practise.run">先用练习小区试一试</button>
  <ActionNote :refused="practise.refused.value" />
</template>
