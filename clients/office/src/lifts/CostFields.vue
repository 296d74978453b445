<script setup lang="ts">
import HundredthsInput from '../parts/HundredthsInput.vue'
import YuanField from '../parts/YuanField.vue'
import { checkFields, keyOfRow } from '../parts/fields'
import { CODES } from '../words'
import type { Form } from './terms'

// The rarer ways to state a lift's cost and what others bear of it.
const form = defineModel<Form>({ required: true })
function addItem(event: Event) {
  if (!checkFields((event.target as HTMLButtonElement).form ?? undefined)) return // the first item replaces 总价
  form.value.cost_items.push({ name: '', amount_fen: form.value.cost_items.length ? 0 : form.value.cost_fen })
}
</script>

<template>
  <div v-for="(item, i) in form.cost_items" :key="keyOfRow(item)" class="w item">
    <label>费用项目 {{ i + 1 }}<input v-model="item.name" required maxlength="100" /></label>
    <YuanField v-model="item.amount_fen" :label="`第 ${i + 1} 项金额`" required />
    <button type="button" :aria-label="`删除第 ${i + 1} 项费用`" @click="form.cost_items.splice(i, 1)">删除</button>
  </div>
  <p class="w"><button type="button" @click="addItem">增加费用明细</button></p>
  <label>
    补贴方式
    <select v-model="form.subsidy.mode">
      <option v-for="(words, mode) in CODES.lift_grant" :key="mode" :value="mode">{{ words }}</option>
    </select>
  </label>
  <YuanField v-model="form.other_fen" label="其他资金" />
  <template v-if="form.subsidy.mode === 'percent'">
    <label>补贴比例（%）<HundredthsInput v-model="form.subsidy.percent_bp" unit="%" required /></label>
    <label>补贴上限（元，选填）<HundredthsInput v-model="form.subsidy.cap_fen" unit="元" /></label>
  </template>
</template>

<style scoped>
.item {
  display: grid;
  grid-template-columns: 1fr 1fr auto;
  gap: 8px;
  align-items: end;
}
</style>
