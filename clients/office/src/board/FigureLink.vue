<script setup lang="ts">
import { may } from './board'

// A figure is a link only where its reader may go.
defineProps<{ to: string; right: string }>()
</script>

<template>
  <RouterLink v-if="may(right)" :to="to"><slot /></RouterLink>
  <span v-else><slot /></span>
</template>
