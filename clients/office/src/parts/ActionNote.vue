<script setup lang="ts">
import { MERGED, type Refusal } from '../api/refusal'

// The server's word on what one has just tried, where one clicked.
defineProps<{ refused?: Refusal; done?: boolean }>()
</script>

<template>
  <p v-if="refused && refused.code !== MERGED" class="told" :class="{ late: refused.status !== 409 }" role="alert">
    {{ refused.message }}
    <template v-for="field in refused.problem.errors ?? []" :key="field.location"><br />{{ field.message }}</template>
  </p>
  <p v-else-if="done" class="told ok" role="status"><slot>保存成功。</slot></p>
</template>
