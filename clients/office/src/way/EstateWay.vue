<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { mayEnterFinished } from '../projects/finished'
import { sayRate } from '../surveys/estateRate'
import { CODES, fullDay } from '../words'
import { newEstateOwner } from './errand'
import NextStepCard from './NextStepCard.vue'
import PassOverButton from './PassOverButton.vue'
import StageBar from './StageBar.vue'
import { ESTATE_STAGES, indexOfStage } from './stages'

// Where an estate stands, and its next step.
type Way = Schema['StaffEstateWay']
const props = defineProps<{ id: string; name: string; way: Way }>()
const STAGES = ESTATE_STAGES.along

const now = computed((): number => indexOfStage(ESTATE_STAGES, props.way.stage))

// Elsewhere it stands under 更多.
const offersFinished = computed(
  (): boolean => mayEnterFinished(props.way) && (props.way.stage === 'not_started' || !!props.way.satisfaction),
)

const VERDICTS: Record<string, string> = { eligible: '符合条件', not_eligible: '不符合条件', excluded: '不在范围内' }

const notes = computed((): Record<number, string> => {
  const {
    stage,
    verdict,
    agreement,
    willingness_agreement: willingness,
    satisfaction,
    works_done_bp: built,
  } = props.way
  const byStage: Record<string, string | undefined> = {
    survey: VERDICTS[verdict ?? ''],
    willingness: willingness?.words,
    vote: agreement?.matter === 'scheme' ? agreement.words : '',
    works: stage === 'works' && built ? `已完成 ${built / 100}%` : '',
    evaluation: sayRate(satisfaction),
  }
  return STAGES.map((code) => byStage[code] ?? '')
})

const END_WORDS: Record<string, string> = {
  done: '改造、验收、移交和评估都已办完。',
  stopped: '项目已有的记录保留。需要继续改造的，请重新立项。',
}
</script>

<template>
  <StageBar
    :stages="STAGES.map((stage) => CODES.estate_stage[stage]!)"
    :now="now"
    :lacking="way.lacking.filter((lack) => !lack.optional).map(({ stage }) => STAGES.indexOf(stage))"
    :since="way.since"
    :notes="notes"
  />
  <NextStepCard v-if="way.next" :step="way.next" :owner="newEstateOwner(id, name)">
    <RouterLink v-if="offersFinished" class="button" to="?do=finished_before">早已完工</RouterLink>
    <PassOverButton v-if="way.next.code === 'open_collection' && way.next.allowed" :scheme-id="way.next.target_id!" />
  </NextStepCard>
  <section v-else class="card one-line ended" aria-label="下一步">
    <h2>
      {{ CODES.estate_stage[way.stage] }} <small v-if="way.since">{{ fullDay(way.since) }}</small>
    </h2>
    <p v-if="way.stage === 'done' && way.lacking.length" class="soft">各阶段都已办完，还缺的记录列在下面。</p>
    <p v-else-if="way.stage === 'not_eligible'">{{ way.ruled_out }}。排查有误的，请更正摸底表。</p>
    <p v-else class="soft">{{ END_WORDS[way.stage] }}</p>
    <RouterLink v-if="way.stage === 'stopped'" class="button go" to="?do=open_project">重新立项</RouterLink>
    <template v-if="way.stage === 'not_eligible'">
      <RouterLink class="button" to="?do=fill_findings">查看摸底表</RouterLink>
      <RouterLink class="button" to="?do=open_project">立项</RouterLink>
    </template>
  </section>
</template>

<style scoped>
.ended {
  margin-bottom: 10px;
}
</style>
