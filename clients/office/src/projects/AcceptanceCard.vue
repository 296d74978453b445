<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { CODES, fullDay } from '../words'

// The record of the acceptance, with the residents' part in it. The slot is for its button.
const props = defineProps<{ project: Schema['StaffProjectBody'] }>()

const facts = computed((): [string, string | undefined][] => {
  const { dates, result, opinion, representatives, reported_on: reportedOn, receiver } = props.project
  const join = (day?: string, words?: string): string => [day && fullDay(day), words].filter(Boolean).join('，')
  if (!result && !dates.accepted?.actual) return []
  if (!result) {
    return [
      ['验收日期', join(dates.accepted?.actual)],
      ['验收结论', '未登记'],
      ['移交街道', join(dates.handed_over?.actual)],
    ]
  }
  return [
    ['验收结论', join(dates.accepted?.actual, CODES.acceptance_result[result])],
    ['验收意见', opinion],
    ['居民参与', representatives?.summary ?? '未登记，由街道或社区补登'],
    ['代表姓名', representatives?.names?.join('、')],
    ['具体意见', representatives?.opinion],
    ['上报县政府办', join(reportedOn)],
    ['移交街道', join(dates.handed_over?.actual, receiver)],
  ]
})
</script>

<template>
  <section class="card" aria-label="验收记录">
    <h2>验收和移交</h2>
    <dl v-if="facts.length">
      <template v-for="[label, value] in facts.filter(([, value]) => value)" :key="label">
        <dt class="soft">{{ label }}</dt>
        <dd>{{ value }}</dd>
      </template>
    </dl>
    <p v-else class="soft">完工后组织验收，请邀请居民代表参加。</p>
    <p class="ends"><slot /></p>
  </section>
</template>

<style scoped>
dl {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  gap: 6px 16px;
  margin: 10px 0 0;
}
dd {
  margin: 0;
  white-space: pre-line;
}
</style>
