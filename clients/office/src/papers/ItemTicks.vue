<script setup lang="ts">
// The items that are ticked on a paper.
defineProps<{ items: { code: string; label: string }[] }>()
const ticked = defineModel<string[]>({ required: true })
</script>

<template>
  <fieldset v-if="items.length">
    <legend>纸上勾选的改造内容</legend>
    <label v-for="item in items" :key="item.code">
      <input v-model="ticked" type="checkbox" :value="item.code" />{{ item.label }}
    </label>
  </fieldset>
</template>

<style scoped>
fieldset {
  border: 0;
  margin: 12px 0 0;
  padding: 0;
  min-width: 0;
}
legend {
  font-weight: 600;
  padding: 0 0 4px;
}
label {
  display: inline-flex;
  align-items: center;
  gap: 6px;
  margin: 2px 18px 2px 0;
  font-size: 14px;
  color: var(--ink);
}
label input {
  display: inline;
  width: auto;
  margin: 0;
}
</style>
