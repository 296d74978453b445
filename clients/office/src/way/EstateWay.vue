<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import LineIcon from '../parts/LineIcon.vue'
import { mayEnterFinished } from '../projects/finished'
import { sayRate } from '../surveys/estateRate'
import { CODES, fullDay } from '../words'
import { newEstateOwner } from './errand'
import NextStepCard from './NextStepCard.vue'
import PassOverButton from './PassOverButton.vue'
import StageBar from './StageBar.vue'
import { ESTATE_STAGES, indexOfStage } from './stages'

// Where an estate stands, and its next step. The slot is for a card beside the step.
type Way = Schema['StaffEstateWay']
const props = defineProps<{ id: string; name: string; way: Way }>()
const STAGES = ESTATE_STAGES.along

const now = computed((): number => indexOfStage(ESTATE_STAGES, props.way.stage))

const leadsToProject = computed(
  (): boolean => !!props.way.next?.allowed && props.way.next.link === '/projects/' + props.way.project_id,
)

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
  <p v-if="way.delays.length" class="now-do" role="status" aria-label="工程超期">
    <b><LineIcon name="clock-alert" /> 工程超期</b>
    <span>{{ way.delays.map(({ message }) => message).join('；') }}。</span>
    <RouterLink class="button" :to="'/projects/' + way.project_id">去处理</RouterLink>
  </p>
  <div class="step" :class="{ paired: $slots.default }">
    <NextStepCard v-if="way.next" :step="way.next" :owner="newEstateOwner(id, name)">
      <RouterLink v-if="offersFinished" class="button" to="?do=finished">早已完工</RouterLink>
      <PassOverButton v-if="way.next.code === 'open_collection' && way.next.allowed" :scheme-id="way.next.target_id!" />
      <RouterLink
        v-if="way.project_id && !$slots.default && !leadsToProject"
        class="button"
        :to="'/projects/' + way.project_id"
      >
        查看项目
      </RouterLink>
    </NextStepCard>
    <section v-else class="card ended" aria-label="下一步">
      <div>
        <h2>
          {{ CODES.estate_stage[way.stage] }} <small v-if="way.since">{{ fullDay(way.since) }}</small>
        </h2>
        <p v-if="way.stage === 'done' && way.lacking.length" class="soft">各阶段都已办完，还缺的记录列在下面。</p>
        <p v-else-if="way.stage === 'not_eligible'">{{ way.ruled_out }}。排查有误的，请更正摸底表。</p>
        <p v-else class="soft">{{ END_WORDS[way.stage] }}</p>
      </div>
      <RouterLink v-if="way.project_id" class="button" :to="'/projects/' + way.project_id">查看项目</RouterLink>
      <RouterLink v-if="way.stage === 'stopped'" class="button go" to="?do=open_project">重新立项</RouterLink>
      <template v-if="way.stage === 'not_eligible'">
        <RouterLink class="button" to="?do=fill_findings">查看摸底表</RouterLink>
        <RouterLink class="button" to="?do=open_project">立项</RouterLink>
      </template>
    </section>
    <slot />
  </div>
</template>

<style scoped>
.step {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 16px;
  margin-bottom: 16px;
}
.step > :deep(.card) {
  margin: 0;
}
@media (min-width: 1200px) {
  .paired {
    grid-template-columns: minmax(0, 1fr) 430px;
  }
  /* The card beside the step grows with it, but not with a long list of warnings. */
  .paired > :deep(:last-child) {
    align-self: start;
    min-height: min(100%, 400px);
  }
}
.now-do b {
  flex: none;
}
.ended {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px;
}
.ended > div {
  flex: 1 1 220px;
}
</style>
