<template>
  <!-- The three steps of a poll or survey, and beside them who takes part. -->
  <div class="cols poll">
    <div class="three"><slot /></div>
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
.three > :deep(:not(dialog)) {
  margin: 0 !important;
}
.three:only-child {
  grid-column: 1 / -1;
}
</style>
