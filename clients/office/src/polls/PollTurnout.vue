<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import type { Tally } from '../motions/tally'
import ActionNote from '../parts/ActionNote.vue'
import BarLine from '../parts/BarLine.vue'
import BigFigure from '../parts/BigFigure.vue'
import DoorPlan from '../parts/DoorPlan.vue'
import LineIcon from '../parts/LineIcon.vue'
import AcceptedCount from '../waiting/AcceptedCount.vue'
import WaitingNote from '../waiting/WaitingNote.vue'
import { count, daysLeft, fullDayAndTime } from '../words'
import type { Motion } from './poll'

// Who has taken part, in figures and door by door. `onPaper` is unknown to whoever may not read the papers.
const props = defineProps<{ motion: Motion; tally: Tally; onPaper?: number; voterId?: string }>()
defineEmits<{ pick: [home: Schema['DoorsHome']] }>()
const MOST_LARGE = { across: 4, floors: 7 }
const readsVoters = session.member!.rights.includes('voters.read')
const building = ref((useRoute().query.building as string) ?? '')

const plan = useQuery(async () => {
  const params = { path: { id: props.tally.motion_id }, query: building.value ? { building: building.value } : {} }
  return readsVoters ? want(api.GET('/api/v1/staff/motions/{id}/doors', { params })) : undefined
})
const units = computed(() => plan.data.value?.units ?? [])
const picked = computed(() =>
  units.value.flatMap((unit) => unit.floors.flatMap((floor) => floor.homes)).find((h) => h.voter_id === props.voterId),
)
const hasRoom = computed((): boolean => {
  const across = units.value.reduce((sum, unit) => sum + Math.max(...unit.floors.map((f) => f.homes.length)), 0)
  return across <= MOST_LARGE.across && units.value.every((unit) => unit.floors.length <= MOST_LARGE.floors)
})

const answered = computed(() => props.tally.participating.heads)
const accepted = computed(() => props.motion.phone_answers?.counted ?? 0)
const left = computed(() => props.tally.roll.heads - answered.value)
const lacking = computed(() => props.tally.shortfall?.quorum_heads ?? 0)
const quorum = computed(() => props.tally.rule.quorum)
const lineWords = computed(
  () => `须达 ${quorum.value.join('/')}` + (lacking.value ? `，即 ${count(answered.value + lacking.value)} 户` : ''),
)
const time = computed((): [string, string] => {
  const { status, opens_at: opensAt, closes_at: closesAt, closed_early: isEarly, sealed_at: sealedAt } = props.motion
  if (status === 'scheduled') return ['还没开始', fullDayAndTime(opensAt) + ' 开始']
  if (status !== 'open') return ['已截止', fullDayAndTime(isEarly ? sealedAt! : closesAt)]
  const days = daysLeft(closesAt)
  return [days > 0 ? `还有 ${days} 天` : '今天截止', fullDayAndTime(closesAt) + ' 截止']
})
</script>

<template>
  <section class="card yard" aria-label="参与情况">
    <h2>
      <LineIcon name="vote" />参与情况
      <RouterLink v-if="readsVoters && left && motion.status !== 'closed'" :to="{ query: { tab: 'reach' } }">
        未参与的 {{ count(left) }} 户
      </RouterLink>
    </h2>
    <div class="across">
      <BigFigure size="large" :value="answered" :whole="tally.roll.heads" unit="户已参与" />
      <p class="n">
        <b>{{ time[0] }}</b><br /><small class="soft">{{ time[1] }}</small>
      </p>
    </div>
    <BarLine
      class="bar"
      size="thick"
      :whole="tally.roll.heads"
      :parts="[{ value: answered, look: 'half' }]"
      :line="(100 * quorum[0]!) / quorum[1]!"
      :line-words="lineWords"
    />
    <p class="across">
      <span class="soft">
        {{ onPaper === undefined ? '' : `手机 ${count(answered - onPaper - accepted)} 户，纸质 ${count(onPaper)} 户` }}
      </span>
      <span v-if="lacking" class="amber">还差 {{ count(lacking) }} 户</span>
      <span v-else class="met-w">已达到</span>
    </p>
    <AcceptedCount :id="motion.id" of="motion" :accepted="accepted" />
    <WaitingNote :id="motion.id" of="motion" :waiting="motion.waiting_answers" />
    <p v-if="readsVoters && motion.waiting?.bindings && motion.status === 'open'" class="hint">
      {{ motion.waiting.bindings }} 位居民申请核对身份。
      <RouterLink class="check" :to="'/bindings?estate=' + motion.estate_id">核对身份</RouterLink>
    </p>
    <ActionNote :refused="plan.failed.value" />
    <template v-if="plan.data.value">
      <p v-if="plan.data.value.buildings.length > 1" class="pills">
        <button
          v-for="name in plan.data.value.buildings"
          :key="name"
          :class="{ on: plan.data.value.building === name }"
          :aria-pressed="plan.data.value.building === name"
          @click="building = name"
        >
          {{ name || '不分楼栋' }}
        </button>
      </p>
      <div class="plan" :class="{ large: hasRoom }">
        <DoorPlan
          brief
          :model-value="picked"
          :building="plan.data.value.building"
          :units="units"
          @update:model-value="$emit('pick', $event!)"
        >
          <span v-if="!tally.agree" class="secret"><LineIcon name="lock" />出结果前不显示选择</span>
        </DoorPlan>
      </div>
    </template>
  </section>
</template>

<style scoped>
.yard,
.plan {
  display: flex;
  flex-direction: column;
}
.across {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: 0 8px;
}
.bar {
  margin: 26px 0 8px;
}
.check {
  text-decoration: underline;
}
.pills {
  flex-wrap: wrap;
  margin: 10px 0 0;
}
.plan {
  flex: 1;
  margin-top: 10px;
}
.plan :deep(.doors) {
  margin: auto 0;
}
.large :deep(.doors) {
  justify-content: center;
}
.large :deep(.floor .door) {
  min-width: 72px;
  height: 42px;
  font-size: 15px;
}
.plan :deep(.legend) {
  flex-wrap: wrap;
}
.plan .secret {
  display: flex;
  align-items: center;
  gap: 4px;
  margin-left: auto;
}
</style>
