<script setup lang="ts">
import { ref } from 'vue'

// A paper beside its form, together as high as the window leaves. The paper follows the focus: an element of
// the form names its place on the paper in data-band. Only the form's part of class "asked" scrolls.
const band = ref('question:0')

function follow(event: FocusEvent) {
  const question = (event.target as Element).closest<HTMLElement>('[data-band]')
  if (question) band.value = question.dataset.band!
}
</script>

<template>
  <div class="desk">
    <div class="column"><slot name="paper" :band="band" /></div>
    <div class="column entry" @focusin="follow"><slot /></div>
  </div>
</template>

<style scoped>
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
.entry > :deep(.card) {
  padding: 10px 16px;
}
@media (min-width: 961px) {
  .desk {
    flex: 1 1 auto;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) min(560px, 50%);
    height: 0;
    min-height: 400px;
  }
  .column {
    overflow-y: auto;
  }
  .entry > :deep(.card) {
    display: flex;
    flex-direction: column;
    min-height: 100px;
    overflow-y: auto;
  }
  .entry :deep(.asked) {
    min-height: 120px;
    margin: 0 -10px;
    padding: 0 10px 6px;
    overflow-y: auto;
  }
}
</style>
