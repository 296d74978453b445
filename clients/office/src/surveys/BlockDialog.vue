<script setup lang="ts">
import { computed, reactive } from 'vue'
import FormDialog from '../parts/FormDialog.vue'
import { CODES } from '../words'
import { choicesOf, takesSeveral, titleOf, UNKNOWN, type Question } from './answers'
import {
  blockOf,
  fitsConsent,
  fitsMatrix,
  formOf,
  gradesWithout,
  hasOptions,
  hasRange,
  isConsent,
  isMatrix,
  linesOf,
} from './blockForm'
import { blocksOf, numbersOf, type Block } from './blocks'
import { SCALE_WORDS } from './grades'

// Edits the block at an index, or adds one after the last.
const props = defineProps<{
  questions: Question[]
  index: number
  isAnonymous?: boolean
  save: (block: Block) => void
}>()
const blocks = blocksOf(props.questions)
const before = blocks[props.index]
const form = reactive(formOf(before))
const numbers = numbersOf(props.questions)
const earlier = blocks
  .slice(0, props.index)
  .flat()
  .filter((q) => choicesOf(q).length || q.code === form.after)
const parent = computed(() => earlier.find((q) => q.code === form.after))
const options = computed(() => linesOf(form.options))
const omissions = new Set([
  '',
  'very_dissatisfied',
  'fairly',
  'very_satisfied',
  'very_satisfied,very_dissatisfied',
  form.omittedGrade,
])
const sayGrades = (omitted: string) =>
  `${SCALE_WORDS[gradesWithout(omitted).length]}：` +
  gradesWithout(omitted)
    .map((grade) => grade.label)
    .join('、')
const submit = async () => props.save(blockOf(form, props.questions, before))
</script>

<template>
  <FormDialog
    :title="before ? '修改题目' : '添加题目'"
    deed="确定"
    :run="submit"
    :keep="{ form }"
    :keep-for="before?.[0].code"
  >
    <label class="w">题目<input v-model="form.label" required maxlength="200" /></label>
    <label
      >题型<select v-model="form.type">
        <option v-for="(words, type) in CODES.question_type" :key="type" :value="type">{{ words }}</option>
      </select></label
    >
    <label>分组（选填）<input v-model="form.section" maxlength="200" /></label>
    <div class="w ticks">
      <label><input v-model="form.required" type="checkbox" /> 必答</label>
      <label><input v-model="form.sensitive" type="checkbox" /> 涉及年龄、残疾、低保等</label>
      <label v-if="fitsMatrix(form)"><input v-model="form.matrix" type="checkbox" /> 矩阵题：几个项目逐项评价</label>
      <label v-if="takesSeveral(form)"><input v-model="form.wish" type="checkbox" /> 计入改造意愿排名</label>
      <label v-if="!isAnonymous && fitsConsent(form)"
        ><input v-model="form.consent" type="checkbox" /> 改造意愿题：问是否同意改造</label
      >
      <label v-if="form.type === 'satisfaction'"
        ><input v-model="form.overall" type="checkbox" /> 总体评价题：小区的满意率按它计算</label
      >
    </div>
    <p v-if="isConsent(form) && form.type === 'yesno'" class="w soft">答“是”算作同意改造。</p>
    <label v-if="isMatrix(form)" class="w"
      >评价项目（每行一个）<textarea v-model="form.rows" rows="4" required />
    </label>
    <label v-if="form.type === 'satisfaction' && form.overall && isMatrix(form)" class="w"
      >哪一行是总体评价<select v-model="form.overallRow" required>
        <option v-for="label in linesOf(form.rows)" :key="label" :value="label">{{ label }}</option>
      </select></label
    >
    <label v-if="form.type === 'satisfaction'" class="w"
      >分级<select v-model="form.omittedGrade">
        <option v-for="code in omissions" :key="code" :value="code">{{ sayGrades(code) }}</option>
      </select></label
    >
    <template v-if="hasRange(form)">
      <template v-if="form.type === 'scale'">
        <label>最低分<input v-model.number="form.min" type="number" placeholder="0" /></label>
        <label>最高分<input v-model.number="form.max" type="number" placeholder="10" /></label>
      </template>
      <template v-else>
        <label>最小值<input v-model.number="form.min" type="number" step="0.0001" /></label>
        <label>最大值<input v-model.number="form.max" type="number" step="0.0001" :min="form.min" /></label>
        <label class="w">单位<input v-model="form.unit" maxlength="32" /></label>
      </template>
    </template>
    <template v-if="hasOptions(form)">
      <label class="w">选项（每行一个）<textarea v-model="form.options" rows="4" required /></label>
      <label v-if="isConsent(form)" class="w"
        >哪一项算作同意改造<select v-model="form.agreeLabel" required>
          <option v-for="label in options" :key="label" :value="label">{{ label }}</option>
        </select></label
      >
      <label v-if="!isMatrix(form)" class="w"
        >在哪一项后留横线填写（如“其他”）<select v-model="form.lineAfter">
          <option value="">不留</option>
          <option v-for="label in options" :key="label" :value="label">{{ label }}</option>
        </select></label
      >
    </template>
    <template v-if="takesSeveral(form) && options.length">
      <fieldset class="w">
        <legend>选了就不能再选别的（如“都不需要”）</legend>
        <div class="ticks">
          <label v-for="label in options" :key="label"
            ><input v-model="form.exclusive" type="checkbox" :value="label" /> {{ label }}</label
          >
        </div>
      </fieldset>
      <label
        >最少选几项<input v-model.number="form.least" type="number" min="1" :max="options.length" placeholder="不限"
      /></label>
      <label
        >最多选几项<input
          v-model.number="form.most"
          type="number"
          :min="form.least || 1"
          :max="options.length"
          placeholder="不限"
      /></label>
    </template>
    <label v-if="earlier.length" class="w"
      >显示条件<select v-model="form.after" @change="form.equals = []">
        <option value="">所有人都问</option>
        <option v-for="q in earlier" :key="q.code" :value="q.code">
          看第 {{ numbers.get(q.code) }} 题：{{ titleOf(q) }}
        </option>
      </select></label
    >
    <fieldset v-if="parent" class="w">
      <legend>答了其中任何一个才问本题</legend>
      <div class="ticks">
        <label v-for="c in [...choicesOf(parent), UNKNOWN]" :key="String(c.value)"
          ><input v-model="form.equals" type="checkbox" :value="c.value" /> {{ c.words }}</label
        >
      </div>
    </fieldset>
  </FormDialog>
</template>

<style scoped>
fieldset {
  border: 0;
  margin: 0;
  padding: 0;
}
legend {
  padding: 0;
  font-size: 13px;
  color: var(--ink-2);
}
</style>
