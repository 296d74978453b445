<script setup lang="ts">
// Narrows a list by a typed door, which the server reads.
const door = defineModel<string>({ required: true })

function showAllIfEmpty(event: Event) {
  if (!(event.target as HTMLInputElement).value) door.value = ''
}
</script>

<template>
  <input
    v-model.lazy.trim="door"
    class="in"
    type="search"
    maxlength="64"
    aria-label="查找门牌"
    placeholder="如 1-1-101，回车查找"
    @search="showAllIfEmpty"
  />
</template>

<style scoped>
input {
  width: 200px;
  margin: 0;
}
</style>
