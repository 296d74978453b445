<script setup lang="ts">
import { count } from '../words'
import { mayDecideAnswers } from './answers'

// Leads from a poll or survey to its waiting answers. `blocks` names what cannot be done before they are decided.
defineProps<{ of: 'motion' | 'survey'; id: string; waiting?: number; blocks?: string }>()
</script>

<template>
  <p v-if="waiting" class="told waiting-note">
    <span>
      另有 {{ count(waiting) }} 份手机作答，等{{ mayDecideAnswers() ? '您' : '社区' }}核对{{
        blocks ? `。核对完才能${blocks}，否则这些回答就算不上了。` : ''
      }}
    </span>
    <RouterLink v-if="mayDecideAnswers()" :to="`/waiting-answers?${of}=${id}`">去核对</RouterLink>
  </p>
</template>

<style scoped>
.waiting-note {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 12px;
  margin-top: 8px;
}
a {
  flex: none;
  font-weight: 600;
}
</style>
