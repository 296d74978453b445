<script setup lang="ts">
import { CODES } from '../words'
import type { Facts } from './facts'

// Area, floor, use and title of a home. What is known can be changed but not emptied.
defineProps<{ stored?: Facts }>()
const facts = defineModel<Facts>({ required: true })
const CHOICES = [
  { name: 'area_source', label: '面积的来源' },
  { name: 'use', label: '用途' },
  { name: 'tenure', label: '产权性质' },
] as const
</script>

<template>
  <label>
    面积（㎡）
    <input
      v-model="facts.area_m2"
      :required="!!stored?.area_m2"
      inputmode="decimal"
      pattern="\d+(\.\d{1,2})?"
      title="数字，最多两位小数"
    />
  </label>
  <label>
    楼层<input v-model="facts.floor" :required="!!stored?.floor" pattern="-?\d{1,3}" title="整数，地下楼层写负数" />
  </label>
  <label v-for="{ name, label } in CHOICES" :key="name">
    {{ label }}
    <select v-model="facts[name]">
      <option v-if="!stored?.[name]" value="">未填写</option>
      <option v-for="(words, code) in CODES[name]" :key="code" :value="code">{{ words }}</option>
    </select>
  </label>
  <label>
    不动产权证号<input v-model="facts.certificate" maxlength="100" :placeholder="stored && '不修改则留空'" />
  </label>
</template>
