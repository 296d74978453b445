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
const turnout = computed(() =>
  data.value?.results.suppressed
    ? '填的人太少，为了保密，不公布数字。'
    : `一共收到${data.value?.results.responses}份。`,
)
const questions = computed(() =>
  (data.value?.results.questions ?? [])
    .map((question) => ({ label: question.label, lines: listAnswers(question) }))
    .filter((question) => question.lines.length),
)

function listAnswers({ ranking, counts, labels, mean }: Schema['FigureBody']): string[] {
  if (ranking?.length) return ranking.map((option, i) => `第${i + 1}：${option.label}，${option.named}份`)
  const chosen = Object.entries(counts).filter(([, count]) => count)
  const lines = chosen.sort(([, a], [, b]) => b - a).map(([code, count]) => `${labels[code] ?? code}：${count}份`)
  return mean === undefined ? lines : [`平均${mean}`, ...lines]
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
    :aloud="[data.title, turnout, ...questions.flatMap((question) => [question.label, ...question.lines])]"
    :strip="sayStale(failed, at)"
  >
    <view class="ask">{{ data.title }}</view>
    <view class="lead plain">{{ turnout }}</view>
    <view v-for="(question, i) in questions" :key="i" class="paper text">
      <view class="strong">{{ question.label }}</view>
      <view v-for="line in question.lines" :key="line">{{ line }}</view>
    </view>
    <template #foot><button class="do" @click="goBack">知道了</button></template>
  </Screen>
  <Opening v-else title="问卷结果" :failed="failed" @again="show" />
</template>
