<script setup lang="ts">
import type { Draft } from './draft'
import { RATIOS, ratioWords } from './ratios'

// What a willingness vote must reach. The law sets the ratios of every other vote.
const draft = defineModel<Draft>({ required: true })
const FIELDS = { quorum: '参与比例', approval: '同意比例' }
type Field = keyof typeof FIELDS

const ratioOf = (field: Field) => draft.value[field] ?? [2, 3]
const choicesOf = (field: Field) => ({ ...RATIOS, [ratioOf(field).join('/')]: ratioWords(ratioOf(field)) })
function choose(field: Field, event: Event) {
  draft.value[field] = (event.target as HTMLSelectElement).value.split('/').map(Number)
}
</script>

<template>
  <label v-for="(label, field) in FIELDS" :key="field">
    {{ label }}
    <select :value="ratioOf(field).join('/')" @change="choose(field, $event)">
      <option v-for="(words, ratio) in choicesOf(field)" :key="ratio" :value="ratio">达到{{ words }}</option>
    </select>
  </label>
  <label class="w">
    同意的计算基数
    <select v-model="draft.agree_base">
      <option value="participants">参与的住户</option>
      <option value="roll">全体住户（含未参与的）</option>
    </select>
  </label>
</template>
