<script setup lang="ts">
// What a scheme changes, what a home pays, what it costs and when, in place of the summary that says the same.
import type { Motion } from '../words/motion'
import TermTable from './TermTable.vue'

defineProps<{ vote: Motion }>()
</script>
<template>
  <view>
    <TermTable :terms="vote.scheme_terms ?? []" />
    <view v-if="vote.replaces_text" class="lead plain">{{ vote.replaces_text }}</view>
  </view>
</template>
