<script setup lang="ts">
import { computed } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import type { Tally } from '../motions/tally'
import ActionNote from '../parts/ActionNote.vue'
import { fullDay } from '../words'
import type { Question } from './questions'

// What follows from a sealed result: forming and filing the committee, recording the manager.
const props = defineProps<{
  motion: Schema['StaffMotionBody']
  rows: { question: Question & { subject?: string }; tally: Tally }[]
}>()
const estate = '/estates/' + props.motion.estate_id
const acts = session.member!.rights.includes('motions.conduct') && props.motion.scope.type === 'estate'

const elected = computed(() =>
  props.rows.some(({ question }) => question.method === 'election' && question.subject === 'committee'),
)
const managed = computed(() =>
  props.rows.some(
    ({ question, tally }) =>
      ['hire_manager', 'management_mode'].includes(question.subject ?? '') && tally.outcome === 'passed',
  ),
)
const committee = useQuery(async () =>
  acts && elected.value
    ? want(api.GET('/api/v1/staff/estates/{id}/committee', { params: { path: { id: props.motion.estate_id } } }))
    : null,
)
const toForm = computed(() => committee.data.value?.elected)
const filing = computed(() => committee.data.value?.founding?.steps.find((step) => step.code === 'filed'))
</script>

<template>
  <section v-if="acts && (elected || managed)" class="card">
    <h2>下一步</h2>
    <ActionNote :refused="committee.failed.value" />
    <div v-if="committee.data.value" class="step">
      <h3>业主委员会</h3>
      <template v-if="toForm?.lacking">
        <p class="soft">
          委员不得少于 {{ committee.data.value.rules.least_members }} 名，尚缺 {{ toForm.lacking }} 名。
        </p>
        <button disabled>成立业委会</button>
      </template>
      <template v-else-if="toForm">
        <p class="soft">选出后 {{ committee.data.value.rules.officers_days }} 日内推选主任、副主任。</p>
        <RouterLink class="button" :to="estate + '/committee'">成立业委会</RouterLink>
      </template>
      <RouterLink v-else class="button" :to="estate + '/committee'">查看业委会</RouterLink>
    </div>
    <div v-if="filing?.due_on && !filing.done_on" class="step">
      <h3>备案</h3>
      <p>
        <b>{{ fullDay(filing.due_on) }}前</b>{{ filing.provisional ? '（暂定）' : '' }}
      </p>
      <p class="soft">向县住建部门和街道办事处备案。</p>
      <RouterLink :to="estate + '/committee'">材料清单</RouterLink>
    </div>
    <div v-if="managed" class="step">
      <h3>管理方式</h3>
      <p class="soft">按表决结果登记管理方式和物业服务企业。</p>
      <RouterLink :to="estate">去登记</RouterLink>
    </div>
  </section>
</template>

<style scoped>
h3 {
  font-size: 14px;
}
.step + .step {
  margin-top: 10px;
  padding-top: 10px;
  border-top: 1px solid var(--line);
}
button,
.button {
  display: inline-block;
  margin-top: 6px;
}
</style>
