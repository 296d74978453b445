<script setup lang="ts">
// While this is on a page, printing prints its content alone.
const markBody = (sheet: unknown): boolean => document.body.classList.toggle('with-print-sheet', !!sheet)
</script>

<template>
  <Teleport to="body">
    <div :ref="markBody" class="print-sheet"><slot /></div>
  </Teleport>
</template>

<style>
.print-sheet {
  display: none;
}
@media print {
  body.with-print-sheet {
    background: none;
  }
  body.with-print-sheet > :not(.print-sheet) {
    display: none;
  }
  .print-sheet {
    display: block;
    margin: 16mm;
    font-size: 14pt;
  }
}
</style>
