<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schema } from '../api/client'
import { session } from '../api/session'
import BarLine from '../parts/BarLine.vue'
import { count } from '../words'
import { choicesOf, isWideScale, sayAnswer, type Question } from './answers'
import TextAnswers from './TextAnswers.vue'

// The figures of one question. A scale keeps its own order; several choices are sorted by how often they were named.
const props = defineProps<{ surveyId: string; question: Schema['FigureBody']; asked: Question; line?: Question; lineFigure?: Schema['FigureBody'] }>()
const written = computed(() => (props.question.type === 'text' ? props.question : props.lineFigure))
const rows = computed(() => {
  const { counts, shares, ranking, type, valid } = props.question
  if (ranking) {
    return ranking.map((r) => ({ words: r.label, value: r.points, figure: `${count(r.points)} 分，${r.first} 户排第一`, share: '' }))
  }
  const chosen = choicesOf(props.asked).map(({ value: code, words }) => {
    const value = Number(counts[String(code)] ?? 0)
    return { words, value, figure: count(value) + ' 户', share: valid ? Number(shares[String(code)] ?? 0).toFixed(2) + '%' : '' }
  })
  if (isWideScale(props.asked)) return chosen.filter((row) => row.value)
  return type === 'multiple' ? chosen.sort((a, b) => b.value - a.value) : chosen
})
const whole = computed(() => props.question.valid * (props.question.ranking?.length ?? 1))
const mayRead = session.member!.rights.includes('surveys.export')
const reading = ref(false)
</script>

<template>
  <section class="card">
    <h2>{{ question.label }} <small>{{ count(question.valid) }} 户作答</small></h2>
    <p v-if="question.mean !== undefined">平均 {{ question.mean }}，中位数 {{ question.median }}</p>
    <table v-if="rows.length" class="t tight">
      <tbody>
        <tr v-for="(row, i) in rows" :key="i">
          <td>{{ row.words }}</td>
          <td class="gb"><BarLine :whole="whole" :parts="[{ value: row.value }]" /></td>
          <td class="n">{{ row.figure }}</td>
          <td class="n"><b>{{ row.share }}</b></td>
        </tr>
      </tbody>
    </table>
    <p v-if="question.unknown" class="hint">另有 {{ count(question.unknown) }} 户答“不清楚”，不计入比例。</p>
    <p v-if="line && lineFigure" class="hint">选“{{ sayAnswer(asked, line.show_if!.equals) }}”的，有 {{ count(lineFigure.valid) }} 户写了具体内容。</p>
    <template v-if="written?.valid && mayRead">
      <TextAnswers v-if="reading" :id="surveyId" :question="written.code" />
      <p v-else><button @click="reading = true">查看文字答案</button></p>
    </template>
  </section>
</template>

<style scoped>
.t td:first-child {
  min-width: 220px;
}
</style>
