<script setup lang="ts">
import { ref } from 'vue'

// A paper beside its form, together as high as the window leaves. The paper follows the focus: an element of
// the form names its place on the paper in data-band. Only the form's part of class "asked" scrolls.
// With `isOff` the form stands alone.
defineProps<{ isOff: boolean }>()
const band = ref('question:0')

function follow(event: FocusEvent) {
  const question = (event.target as Element).closest<HTMLElement>('[data-band]')
  if (question) band.value = question.dataset.band!
}
</script>

<template>
  <div :class="isOff ? 'alone' : 'desk'">
    <div v-if="!isOff" class="column"><slot name="paper" :band="band" /></div>
    <div class="column entry" @focusin="follow"><slot /></div>
  </div>
</template>

<style scoped>
.alone,
.alone > .column {
  display: contents;
}
.desk {
  display: grid;
  gap: 12px;
}
.column {
  display: flex;
  flex-direction: column;
  gap: 8px;
  min-width: 0;
}
.column > :deep(.card) {
  margin: 0;
}
@media (min-width: 961px) {
  .desk {
    flex: 1 1 auto;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) min(560px, 50%);
    height: 0;
    min-height: 380px;
  }
  .column {
    overflow-y: auto;
  }
  .desk .entry {
    padding: 0 10px;
  }
  .desk :deep(.asked) {
    min-height: 90px;
    margin: 0 -10px;
    padding: 0 10px 6px;
    overflow-y: auto;
  }
}
</style>
