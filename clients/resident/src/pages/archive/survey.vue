<script setup lang="ts">
// The figures of a survey that the office has made public.
import { computed, ref } from 'vue'
import { call } from '../../api/call'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { goBack } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useQuery } from '../../use/query'
import { sayStale } from '../../words/stale'
import { listCards, sayTurnout } from './figures'

const id = ref('')
const { data, at, failed, show } = useQuery(
  () => 'survey-results.' + id.value,
  () => call('get', '/api/v1/public/surveys/{id}/results', { path: { id: id.value } }),
)
const turnout = computed(() => (data.value ? sayTurnout(data.value.results, data.value.per_household) : ''))
const cards = computed(() => (data.value ? listCards(data.value.results) : []))
const aloud = computed(() =>
  cards.value
    .flatMap(({ label, rows, note }) => [label, ...rows.flatMap((row) => [row.name, row.rate, ...row.lines]), note])
    .filter(Boolean),
)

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
    <view v-for="(card, i) in cards" :key="i" class="paper text">
      <view class="strong">{{ card.label }}</view>
      <view v-for="(row, j) in card.rows" :key="j" :class="row.name ? 'matrix-row' : ''">
        <view v-if="row.name">{{ row.name }}</view>
        <view>
          <view v-if="row.rate" class="strong">{{ row.rate }}</view>
          <view v-for="line in row.lines" :key="line">{{ line }}</view>
        </view>
      </view>
      <view v-if="card.note" class="lead small">{{ card.note }}</view>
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
