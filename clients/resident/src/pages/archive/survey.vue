<script setup lang="ts">
// The figures of a survey that the office has made public.
import { computed, ref } from 'vue'
import { call, type Schema } from '../../api/call'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { goBack } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { sayStale } from '../../words/stale'

const id = ref('')
const { data, at, failed, show } = useQuery(
  () => 'survey-results.' + id.value,
  () => call('get', '/api/v1/public/surveys/{id}/results', { path: { id: id.value } }),
)
const turnout = computed((): string => {
  const results = data.value?.results
  if (results?.suppressed) return '填的人太少，为了保密，不公布数字。'
  if (results?.papers_only) return `这里是${results.responses}份纸上填的。手机上填的人太少，为了保密，没有算进来。`
  return `一共收到${results?.responses}份。`
})
// The rows of a matrix share one card, as a table.
const questions = computed(() => {
  const cards: { label: string; lines: string[]; rows: { name: string; lines: string[] }[] }[] = []
  for (const question of data.value?.results.questions ?? []) {
    const lines = listAnswers(question)
    const last = cards[cards.length - 1]
    const row = { name: question.row ?? '', lines }
    if (!lines.length) continue
    if (!question.matrix) cards.push({ label: question.label, lines, rows: [] })
    else if (last?.label === question.matrix) last.rows.push(row)
    else cards.push({ label: question.matrix, lines: [], rows: [row] })
  }
  return cards
})
const aloud = computed(() =>
  questions.value.flatMap(({ label, lines, rows }) => [
    label,
    ...lines,
    ...rows.flatMap((row) => [row.name, ...row.lines]),
  ]),
)

function listAnswers({ type, ranking, counts, labels, mean }: Schema['FigureBody']): string[] {
  if (ranking?.length) return ranking.map((option, i) => `第${i + 1}：${option.label}，${option.named}份`)
  const unit = type === 'scale' ? '分' : ''
  const chosen = Object.entries(counts).filter(([, count]) => count)
  const lines = chosen
    .sort(([, a], [, b]) => b - a)
    .map(([code, count]) => `${labels[code] ?? code}${unit}：${count}份`)
  return mean === undefined ? lines : [`平均${mean}${unit}`, ...lines]
}

onPageLoad((params) => {
  id.value = params.id ?? ''
  show()
})
</script>
<template>
  <Screen
    v-if="data"
    title="问卷结果"
    :who="data.audience || ' '"
    :aloud="[data.title, turnout, ...aloud]"
    :strip="sayStale(failed, at)"
  >
    <view class="ask">{{ data.title }}</view>
    <view class="lead plain">{{ turnout }}</view>
    <view v-for="(question, i) in questions" :key="i" class="paper text">
      <view class="strong">{{ question.label }}</view>
      <view v-for="line in question.lines" :key="line">{{ line }}</view>
      <view v-for="(row, j) in question.rows" :key="j" class="matrix-row">
        <view>{{ row.name }}</view>
        <view
          ><view v-for="line in row.lines" :key="line">{{ line }}</view></view
        >
      </view>
    </view>
    <template #foot><button class="do" @click="goBack">知道了</button></template>
  </Screen>
  <Opening v-else title="问卷结果" :failed="failed" @again="show" />
</template>
<style>
.matrix-row {
  display: grid;
  grid-template-columns: 1fr 2fr;
  gap: 12px;
  margin-top: 12px;
  padding-top: 12px;
  border-top: 1px solid var(--line);
}
</style>
