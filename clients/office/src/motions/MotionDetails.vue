<script setup lang="ts">
import { session } from '../api/session'
import AssemblyAgenda from '../assemblies/AssemblyAgenda.vue'
import { hasQuestions } from '../assemblies/questions'
import type { Motion } from '../polls/poll'
import MotionDoors from './MotionDoors.vue'
import MotionResult from './MotionResult.vue'
import MotionTurnout from './MotionTurnout.vue'
import type { Tally } from './tally'

// 各户和统计: a running vote door by door, or the figures of a sealed one.
defineProps<{ motion: Motion; tally: Tally }>()
defineEmits<{ changed: [] }>()
const readsVoters = session.member!.rights.includes('voters.read')
</script>

<template>
  <div class="stack">
    <MotionResult v-if="motion.status === 'closed'" :motion="motion" :tally="tally" />
    <template v-else>
      <AssemblyAgenda v-if="hasQuestions(motion)" :motion="motion" :tally="tally" @changed="$emit('changed')" />
      <MotionDoors v-if="readsVoters" :motion="motion" @changed="$emit('changed')" />
    </template>
    <MotionTurnout :tally="tally" />
    <p v-if="motion.silence_rule" class="hint">
      从多数规则（仅供参考）：《{{ motion.silence_rule.rule }}》{{ motion.silence_rule.clause }}，“{{
        motion.silence_rule.quote
      }}”
    </p>
  </div>
</template>
