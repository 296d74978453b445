<script setup lang="ts">
import { computed, ref } from 'vue'
import ChoiceKeys from './ChoiceKeys.vue'
import { describeSheet, type SheetChoice, type TypedSheet } from './sheets'

// At a door that has a paper: is the one in her hand a further sheet, or does she correct a typed one?
const props = defineProps<{ sheets: TypedSheet[]; chosen?: SheetChoice }>()
const emit = defineEmits<{ choose: [choice: SheetChoice] }>()
const keys = ref<{ focus: () => void }>()
const choices = computed((): [string, string][] => [
  ['another', '又交来一张'],
  ...props.sheets.map((sheet): [string, string] => [
    String(sheet.sheet),
    `更正${props.sheets.length > 1 ? `第 ${sheet.sheet} 张` : '已录入的'}（${describeSheet(sheet)}）`,
  ]),
])
const choose = (value?: string): void => emit('choose', value === 'another' ? value : Number(value))
defineExpose({ focus: () => keys.value?.focus() })
</script>

<template>
  <fieldset class="which">
    <legend>手上这张是</legend>
    <ChoiceKeys
      ref="keys"
      :model-value="chosen?.toString()"
      :choices="choices"
      label="又一张还是更正"
      @update:model-value="choose"
    />
  </fieldset>
</template>

<style scoped>
.which {
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}
legend {
  padding: 10px 0 4px;
  color: var(--ink-2);
  font-size: 13px;
}
.which .keys {
  display: flex;
  flex-wrap: wrap;
  margin-top: 0;
}
.which :deep(button) {
  white-space: normal;
}
</style>
