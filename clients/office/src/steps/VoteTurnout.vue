<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import type { Tally } from '../motions/tally'
import ActionNote from '../parts/ActionNote.vue'
import BarLine from '../parts/BarLine.vue'
import LineIcon from '../parts/LineIcon.vue'
import PhoneOffer from '../phones/PhoneOffer.vue'
import ChannelCounts from '../waiting/ChannelCounts.vue'
import WaitingNote from '../waiting/WaitingNote.vue'
import { area, count } from '../words'
import { isPoll, type Motion } from '../polls/poll'
import TurnoutCard from './TurnoutCard.vue'

// Who has taken part, in figures and door by door. `onPaper` is unknown to whoever may not read the papers.
const props = defineProps<{ motion: Motion; tally: Tally; onPaper?: number; voterId?: string }>()
defineEmits<{ pick: [home: Schema['DoorsHome']] }>()
const readsVoters = session.member!.rights.includes('voters.read')
const conducts = session.member!.rights.includes('motions.conduct')
const building = ref((useRoute().query.building as string) ?? '')

const plan = useQuery(async () => {
  const params = { path: { id: props.tally.motion_id }, query: building.value ? { building: building.value } : {} }
  return readsVoters ? want(api.GET('/api/v1/staff/motions/{id}/doors', { params })) : undefined
})

const isVote = !isPoll(props.motion)
const answered = computed(() => props.tally.participating.heads)
const accepted = computed(() => props.motion.phone_answers?.counted ?? 0)
const others = computed(() => {
  const paper = props.onPaper
  return paper === undefined ? undefined : { verified: answered.value - paper - accepted.value, paper }
})
const left = computed(() => props.tally.roll.heads - answered.value)
const lacking = computed(() => props.tally.shortfall?.quorum_heads ?? 0)
const quorum = computed(() => props.tally.rule.quorum)
const lackingArea = computed(() => props.tally.shortfall?.quorum_area_m2 ?? 0)
const line = computed(() => (100 * quorum.value[0]!) / quorum.value[1]!)
const lineWords = computed(
  () =>
    `须达 ${quorum.value.join('/')}` +
    (lacking.value ? `，即 ${count(props.tally.quorum_threshold!.least.heads)} 户` : ''),
)
const closesAt = computed(() => (props.motion.closed_early ? props.motion.sealed_at! : props.motion.closes_at))
</script>

<template>
  <TurnoutCard
    verb="参与"
    icon="vote"
    :figure="{ value: answered, whole: tally.roll.heads, unit: isVote ? '户已计入' : '户已参与' }"
    :period="{ ...motion, closes_at: closesAt }"
    :plan="plan.data.value"
    :is-picked="(home) => home.voter_id === voterId"
    @pick="$emit('pick', $event)"
    @building="building = $event"
  >
    <template #link>
      <RouterLink v-if="conducts && left && motion.status !== 'closed'" :to="{ query: { tab: 'doors' } }">
        未{{ isVote ? '计入' : '参与' }}的 {{ count(left) }} 户
      </RouterLink>
    </template>
    <div class="meter" :class="{ named: isVote }">
      <b v-if="isVote">户数</b>
      <BarLine
        size="thick"
        :whole="tally.roll.heads"
        :parts="[{ value: answered, look: 'half' }]"
        :line="line"
        :line-words="lineWords"
      />
      <p class="across">
        <ChannelCounts :id="motion.id" of="motion" :accepted="accepted" :others="others" />
        <span v-if="lacking" class="amber">还差 {{ count(lacking) }} 户</span>
        <span v-else class="met-w">已达到</span>
      </p>
      <template v-if="isVote">
        <b>面积</b>
        <BarLine
          size="thick"
          :whole="tally.roll.area_m2"
          :parts="[{ value: tally.participating.area_m2, look: 'half' }]"
          :line="line"
        />
        <p class="across">
          <span class="soft">{{ area(tally.participating.area_m2) }} / {{ area(tally.roll.area_m2) }} ㎡</span>
          <span v-if="lackingArea" class="amber">还差 {{ area(lackingArea) }} ㎡</span>
          <span v-else class="met-w">已达到</span>
        </p>
      </template>
    </div>
    <!-- After the close, an answer that cannot count asks nothing of the clerk. -->
    <WaitingNote :id="motion.id" of="motion" :waiting="motion.uncounted?.answers ?? motion.waiting_answers" />
    <p v-if="readsVoters && motion.waiting?.bindings && motion.status === 'open'" class="hint">
      {{ motion.waiting.bindings }} 位居民申请核对身份。
      <RouterLink class="check" :to="'/bindings?estate=' + motion.estate_id">核对身份</RouterLink>
    </p>
    <PhoneOffer
      v-if="isVote && ['scheduled', 'open'].includes(motion.status)"
      :estate-id="motion.estate_id"
      :scope="motion.scope"
    />
    <ActionNote :refused="plan.failed.value" />
    <template #legend>
      <span v-if="!tally.agree && motion.status !== 'closed'" class="secret"
        ><LineIcon name="lock" />出结果前不显示选择</span
      >
    </template>
  </TurnoutCard>
</template>

<style scoped>
.meter {
  display: grid;
  align-items: center;
  gap: 8px 10px;
  margin-top: 26px;
}
.named {
  grid-template-columns: auto minmax(0, 1fr);
}
.named p {
  grid-column: 2;
}
.check {
  text-decoration: underline;
}
.secret {
  display: flex;
  align-items: center;
  gap: 4px;
  margin-left: auto;
}
</style>
