<script setup lang="ts">
import { count } from '../words'
import { ACCEPTED, mayDecideAnswers } from './answers'

// How many accepted answers count in a poll or survey, and the way to who gave them.
defineProps<{ of: 'motion' | 'survey'; id: string; accepted?: number }>()
</script>

<template>
  <p v-if="accepted" class="soft">
    {{ ACCEPTED }} {{ count(accepted) }} 户
    <RouterLink v-if="mayDecideAnswers()" :to="`/waiting-answers?${of}=${id}&state=accepted`">谁答的</RouterLink>
  </p>
</template>

<style scoped>
a {
  margin-left: 6px;
  text-decoration: underline;
}
</style>
