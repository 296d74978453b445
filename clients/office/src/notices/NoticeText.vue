<script setup lang="ts">
// A notice's page as the server rendered it for residents: escaped text, nothing active.
defineProps<{ html: string }>()
</script>

<template>
  <!-- eslint-disable-next-line vue/no-v-html -->
  <div class="text" v-html="html.replace(/<h\d>/g, '<p><b>').replace(/<\/h\d>/g, '</b></p>')" />
</template>

<style scoped>
.text {
  overflow-wrap: anywhere;
}
.text :deep(p + p),
.text :deep(table),
.text :deep(table + p) {
  margin-top: 8px;
}
.text :deep(table) {
  border-collapse: collapse;
}
.text :deep(td),
.text :deep(th) {
  border: 1px solid var(--line);
  padding: 3px 8px;
}
</style>
