<script setup lang="ts">
// The way to deny the paper that stands for one's home, or to read what became of the denial.
import { go } from '../platform/navigate'
import { isOwnPaper, type Ballot } from '../words/motion'

defineProps<{ ballot: Ballot }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <button
    v-if="ballot.doubt ? ballot.doubt.entry_id : isOwnPaper(ballot)"
    class="more"
    @click="go('doubts/entered', { id: ballot.doubt?.entry_id })"
  >
    {{ ballot.doubt ? '看核实的情况' : ballot.accepted ? '不是我答的' : '纸上不是我签的' }} ›
  </button>
</template>
