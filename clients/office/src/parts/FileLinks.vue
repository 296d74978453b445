<script setup lang="ts">
import { useAction } from '../api/action'
import { openFile } from '../api/files'

// Papers that belong to a row, each opened in a tab of its own.
defineProps<{ paths: string[]; words?: string }>()
const open = useAction(openFile)
</script>

<template>
  <span v-if="paths.length">
    <button v-for="(path, i) in paths" :key="path" type="button" class="link" :disabled="open.busy.value" @click="open.run(path)">{{ words ?? '查看材料' }}{{ paths.length > 1 ? ` ${i + 1}` : '' }}</button>
    <span v-if="open.refused.value" class="late" role="alert">{{ open.refused.value.message }}</span>
  </span>
</template>

<style scoped>
.link + .link { margin-left: 10px; }
</style>
