<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schema } from '../api/client'
import { useIds } from './ids'

// Any of many choices, one group at a time.
const props = defineProps<{ field: Schema['StaffCorrectableRecord']['fields'][number] }>()
const value = defineModel<string>({ required: true })
const chosen = useIds(value)
const choices = props.field.choices ?? []
const groups = [...new Set(choices.map((c) => c.group))]
const group = ref(groups[0])
const shown = computed(() => choices.filter((c) => c.group === group.value))
const chooseAll = () => (chosen.value = [...new Set([...chosen.value, ...shown.value.map((c) => c.value)])])
</script>

<template>
  <label class="w">
    {{ field.label }}（已选 {{ chosen.length }}）
    <select v-model="group">
      <option v-for="name in groups" :key="name" :value="name">{{ name }}</option>
    </select>
  </label>
  <p class="w ticks">
    <label v-for="c in shown" :key="c.value"
      ><input v-model="chosen" type="checkbox" :value="c.value" /> {{ c.label }}</label
    >
    <button type="button" class="link" @click="chooseAll">全选</button>
  </p>
</template>

<style scoped>
.ticks {
  grid-template-columns: repeat(6, 1fr);
}
</style>
