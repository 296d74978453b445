<script setup lang="ts">
// The steps of a vote or survey, and beside them who takes part. Of many steps, a folded one is one line.
// With `isWide` the opened step has the whole page.
defineProps<{ hasMany?: boolean; isWide?: boolean }>()
</script>

<template>
  <div class="cols poll">
    <div class="three" :class="{ many: hasMany, wide: isWide }"><slot /></div>
    <slot name="turnout" />
  </div>
</template>

<style scoped>
.poll {
  flex: 1 0 auto !important;
  grid-template-columns: minmax(0, 1fr) 410px;
  align-items: stretch;
}
.three {
  display: flex;
  flex-direction: column;
  gap: 12px;
}
.many {
  gap: 6px;
}
.wide > :deep(:not(.opened)) {
  display: none;
}
.three > :deep(:not(dialog)) {
  margin: 0 !important;
}
.three:only-child {
  grid-column: 1 / -1;
}
</style>
