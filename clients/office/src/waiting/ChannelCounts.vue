<script setup lang="ts">
import { count } from '../words'
import { ACCEPTED, mayDecideAnswers } from './answers'

// One line on how a poll or survey was answered. Accepted answers are among those by phone, and lead to who gave them.
// `others` is unknown to whoever may not read the papers or the results.
const { accepted = 0, unit = '户' } = defineProps<{
  of: 'motion' | 'survey'
  id: string
  accepted?: number
  others?: { verified: number; paper: number }
  unit?: string
}>()
</script>

<template>
  <span class="soft">
    <template v-if="others">
      手机 {{ count(others.verified + accepted) }} {{ unit
      }}{{ accepted ? `（其中社区核对 ${count(accepted)} 户）` : '' }}，纸质 {{ count(others.paper) }} {{ unit }}
    </template>
    <template v-else-if="accepted">{{ ACCEPTED }} {{ count(accepted) }} 户</template>
    <RouterLink v-if="accepted && mayDecideAnswers()" :to="`/waiting-answers?${of}=${id}&state=accepted`">
      谁答的
    </RouterLink>
  </span>
</template>

<style scoped>
a {
  display: inline-block;
  margin-left: 6px;
  text-decoration: underline;
}
</style>
