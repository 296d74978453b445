<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { CODES, fullDay } from '../words'
import { newEstateOwner } from './errand'
import NextStepCard from './NextStepCard.vue'
import StageBar from './StageBar.vue'
import { ESTATE_STAGES, indexOfStage } from './stages'

// Where an estate stands, and its next step.
type Way = Schema['StaffEstateWay']
const props = defineProps<{ id: string; name: string; way: Way }>()
const STAGES = ESTATE_STAGES.along

const now = computed((): number => indexOfStage(ESTATE_STAGES, props.way.stage))

function describeConsent(consent: Way['willingness']): string {
  return consent ? `✓ 同意 ${Math.floor((consent.agree_heads * 100) / consent.participating_heads)}%` : ''
}

const notes = computed((): Record<number, string> => {
  const { stage, willingness, scheme_vote: schemeVote, works_done_bp: built = 0 } = props.way
  const all = ['', describeConsent(willingness), '', describeConsent(schemeVote)]
  if (stage === 'works') all[now.value] = `· 已完成 ${built / 100}%`
  return all
})

const END_WORDS: Record<string, string> = {
  done: '改造、验收、移交和评估都已办完。',
  stopped: '项目已有的记录保留。需要继续改造的，请重新立项。',
  not_eligible: '按摸底情况，这个小区不属于改造对象。排查有误的，请更正。',
}
</script>

<template>
  <StageBar
    :stages="STAGES.map((stage) => CODES.estate_stage[stage]!)"
    :now="now"
    :lacking="way.lacking.map(({ stage }) => STAGES.indexOf(stage))"
    :since="way.since"
    :notes="notes"
  />
  <NextStepCard v-if="way.next" :step="way.next" :owner="newEstateOwner(id, name)">
    <RouterLink v-if="way.project_id" class="button" :to="'/projects/' + way.project_id">查看项目</RouterLink>
  </NextStepCard>
  <section v-else class="card ended" aria-label="下一步">
    <div>
      <h2>
        {{ CODES.estate_stage[way.stage] }} <small v-if="way.since">{{ fullDay(way.since) }}</small>
      </h2>
      <p v-if="way.stage === 'done' && way.lacking.length" class="soft">各步骤都已确认完成，还缺的记录列在下面。</p>
      <p v-else class="soft">{{ END_WORDS[way.stage] }}</p>
    </div>
    <RouterLink v-if="way.project_id" class="button" :to="'/projects/' + way.project_id">查看项目</RouterLink>
    <RouterLink v-if="way.stage === 'stopped'" class="button go" to="?do=open_project">重新立项</RouterLink>
    <RouterLink v-if="way.stage === 'not_eligible'" class="button" to="?do=fill_findings">查看摸底表</RouterLink>
  </section>
</template>

<style scoped>
.ended {
  display: flex;
  align-items: center;
  gap: 8px;
  margin-bottom: 16px;
}
.ended > div {
  flex: 1;
}
</style>
