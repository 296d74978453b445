<script setup lang="ts">
import { onMounted, ref } from 'vue'
import type { Preview } from './endings'

defineProps<{ preview: Preview }>()

const box = ref<HTMLElement>()
onMounted(() => box.value?.scrollIntoView({ block: 'center' }))
</script>

<template>
  <div ref="box" class="consequences w" role="status">
    <b>{{ preview.needs_second ? '须由另一名工作人员复核，通过后：' : '确认后：' }}</b>
    <ul>
      <li v-for="(sentence, i) in preview.consequences" :key="i">{{ sentence }}</li>
      <li v-if="!preview.consequences?.length">不影响其他事项</li>
    </ul>
  </div>
</template>

<style scoped>
.consequences {
  padding: 10px 14px;
  border: 1px solid;
  border-radius: 6px;
  text-align: left;
  white-space: normal;
}
ul {
  margin: 6px 0 0;
  padding-left: 1.4em;
  list-style: disc;
}
</style>
