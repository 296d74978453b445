<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { Refusal } from '../api/refusal'
import ActionNote from '../parts/ActionNote.vue'
import { CODES } from '../words'
import AnswerFields from './AnswerFields.vue'
import { sayAnswer, type Answers, type Question } from './answers'
import BlockDialog from './BlockDialog.vue'
import { blocksOf, headingOf, isReachable, numbersOf, type Block } from './blocks'
import { newConsentQuestion } from './consent'
import { SCALE_WORDS } from './grades'

// The questions of a new survey: listed to be changed, or tried out as a form.
const questions = defineModel<Question[]>({ required: true })
const { consentUse = '' } = defineProps<{
  consentUse?: string // what the survey counts for
  isAnonymous?: boolean
}>()
const blocks = computed(() => blocksOf(questions.value))
const edited = ref<number>()
const trial = ref<Answers>()

function splice(index: number, count: number, ...added: Block[]) {
  const next = [...blocks.value.slice(0, index), ...added, ...blocks.value.slice(index + count)]
  const all = next.flat()
  const lost = next.find(([first], i) => !isReachable(first, next.slice(0, i).flat()))
  if (lost)
    throw new Refusal(422, 'invalid', `这样改以后，“${headingOf(lost)}”的显示条件就对不上了。请先修改它的显示条件。`)
  if (blocksOf(all).length < next.length) throw new Refusal(422, 'invalid', '相邻两道矩阵题的题目不能相同。')
  if (all.filter((q) => q.consent).length > 1) throw new Refusal(422, 'invalid', '一份问卷只能有一道改造意愿题。')
  const ticked = added.flat().find((q) => q.overall) // takes the mark from any other
  questions.value = all.map((q) => (ticked && q.overall && q !== ticked ? { ...q, overall: false } : q))
}
const rearrange = useAction(async (index: number, count: number, ...added: Block[]) => splice(index, count, ...added))

function describe(block: Block) {
  const [q] = block
  const parent = questions.value.find(({ code }) => code === q.show_if?.question)
  return [
    (q.grades ? SCALE_WORDS[q.grades]! : '') + CODES.question_type[q.type],
    q.type === 'scale' && `${q.min ?? 0} 至 ${q.max ?? 10} 分`,
    q.matrix && `矩阵 ${block.length} 行`,
    q.required && '必答',
    q.sensitive && '敏感信息',
    q.most && `最多选 ${q.most} 项`,
    parent &&
      `第 ${numbersOf(questions.value).get(parent.code)} 题答“${sayAnswer(parent, q.show_if!.equals, '”或“')}”才问`,
  ]
    .filter(Boolean)
    .join('，')
}
</script>

<template>
  <h2>
    要问的 <small>{{ blocks.length }} 题</small>
  </h2>
  <p v-if="consentUse" class="hint" role="status">{{ consentUse }}</p>
  <ActionNote class="refusal" :refused="rearrange.refused.value" />
  <AnswerFields v-if="trial" v-model="trial" :questions="questions" />
  <ol v-else>
    <li v-for="(block, i) in blocks" :key="block[0].code">
      <span class="actions">
        <button
          v-if="i"
          class="link"
          :aria-label="`上移第 ${i + 1} 题`"
          @click="rearrange.run(i - 1, 2, block, blocks[i - 1]!)"
        >
          上移
        </button>
        <button class="link" :aria-label="`修改第 ${i + 1} 题`" @click="edited = i">修改</button>
        <button class="link" :aria-label="`删除第 ${i + 1} 题`" @click="rearrange.run(i, 1)">删除</button>
      </span>
      {{ headingOf(block) }}
      <span v-if="block[0].consent" class="tag done">改造意愿题</span>
      <span v-if="block.some((q) => q.overall)" class="tag done">总体评价题</span>
      <small class="soft">{{ describe(block) }}</small>
    </li>
  </ol>
  <p class="ends">
    <button :disabled="!blocks.length" @click="trial = trial ? undefined : {}">
      {{ trial ? '结束试填' : '预览试填' }}
    </button>
    <button @click="((trial = undefined), (edited = blocks.length))">添加题目</button>
    <button
      v-if="!isAnonymous && !questions.some((q) => q.consent)"
      @click="rearrange.run(0, 0, [newConsentQuestion(questions)])"
    >
      加上改造意愿题
    </button>
  </p>
  <BlockDialog
    v-if="edited !== undefined"
    :questions="questions"
    :index="edited"
    :is-anonymous="isAnonymous"
    :save="(block) => splice(edited!, 1, block)"
    @close="edited = undefined"
  />
</template>

<style scoped>
li {
  padding: 4px 0;
}
li small {
  display: block;
}
.actions {
  float: right;
}
.actions button {
  margin-left: 12px;
}
.refusal {
  position: sticky;
  top: 0;
}
</style>
