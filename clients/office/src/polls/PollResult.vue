<script setup lang="ts">
import PostResultButton from '../motions/PostResultButton.vue'
import ResultVerdict from '../motions/ResultVerdict.vue'
import type { Tally } from '../motions/tally'
import type { Motion } from './poll'

// A sealed poll's verdict, and the way to post it. Its result sheet is printed with the notice.
defineProps<{ motion: Motion; tally: Tally }>()
defineEmits<{ changed: [] }>()
</script>

<template>
  <div><ResultVerdict :tally="tally" heads-only without-turnout /></div>
  <PostResultButton :motion="motion" @posted="$emit('changed')" />
</template>
