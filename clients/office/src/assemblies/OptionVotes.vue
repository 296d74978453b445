<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { session } from '../api/session'
import { rateWords } from '../motions/ratios'
import type { Tally } from '../motions/tally'
import ActionNote from '../parts/ActionNote.vue'
import BarLine from '../parts/BarLine.vue'
import { area, count, fullDay } from '../words'
import LotButton from './LotButton.vue'
import type { Question } from './questions'
import { namesOf, ranked, standingInWords, withStanding, type Counted } from './result'

// The votes of each candidate or option, and what is to be done about seats that stay open.
const props = defineProps<{ title: string; question: Question; tally: Tally }>()
defineEmits<{ changed: [] }>()
const router = useRouter()
const election = props.question.method === 'election'
const { rights } = session.member!
const [num, den] = props.tally.rule.approval as [number, number]
const majority = num * 2 === den ? '二分之一' : '四分之三'

const tied = computed(() => withStanding(props.tally, 'tied'))
const unsettled = computed(() => {
  const { outcome, quorum_met, open_seats, next_step } = props.tally
  if (props.tally.caveat) return props.tally.caveat_text
  if (outcome === 'undetermined') return '无效票或作废的票足以改变结果，不能认定，须重新表决。'
  if (!quorum_met) return '参与人数或面积未达到三分之二，须重新表决。'
  if (tied.value.length) return `${namesOf(tied.value)}票数相同，须${next_step === 'lot' ? '抽签决定' : '再次投票'}。`
  if (outcome === 'passed') return ''
  return election
    ? `得票达到要求的候选人不足，空缺 ${open_seats} 名，须另行选举。`
    : '没有选项的得票人数和面积均达到要求。'
})

const runOff = useAction(async () => {
  const draft = await want(
    api.POST('/api/v1/staff/motions/{id}/run-off', { params: { path: { id: props.question.id } } }),
  )
  await router.push(draft.status === 'draft' ? `/assemblies/${draft.id}/draft` : '/motions/' + draft.id)
})

const isElected = (o: Counted) =>
  o.standing === 'elected' && props.tally.outcome !== 'undetermined' && !props.tally.caveat
const bar = (o: Counted, value: number) => [{ value, look: isElected(o) ? ('full' as const) : ('half' as const) }]
</script>

<template>
  <section class="card">
    <h2>
      {{ title }}
      <small
        >{{ election ? `应选 ${question.seats} 名；` : '' }}得票人数和面积均须{{
          tally.rule.approval_strict ? '超过' : '达到'
        }}参与的{{ majority }}</small
      >
    </h2>
    <div v-if="unsettled" class="told unsettled">
      <p>{{ unsettled }}</p>
      <LotButton
        v-if="tally.next_step === 'lot' && rights.includes('motions.conduct')"
        :id="question.id"
        :tied="tied"
        :seats="tally.open_seats ?? 0"
        @drawn="$emit('changed')"
      />
      <button
        v-if="tally.next_step === 'run_off' && rights.includes('motions.draft')"
        :disabled="runOff.busy.value"
        @click="runOff.run"
      >
        起草再次投票
      </button>
    </div>
    <ActionNote :refused="runOff.refused.value" />
    <table class="t tight cards">
      <thead>
        <tr>
          <th>{{ election ? '候选人' : '选项' }}</th>
          <th class="bar">{{ majority }}</th>
          <th class="n">人数（户）</th>
          <th class="n">占比</th>
          <th class="bar">{{ majority }}</th>
          <th class="n">面积（㎡）</th>
          <th class="n">占比</th>
          <th class="n">结果</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="o in ranked(tally)" :key="o.code">
          <td>{{ o.label }}</td>
          <td class="bar">
            <BarLine :whole="tally.participating.heads" :parts="bar(o, o.heads)" :line="(100 * num) / den" />
          </td>
          <td class="n">{{ count(o.heads) }}<span class="phone-only"> 户</span></td>
          <td class="n soft">{{ rateWords(o.rate.heads_bp) }}</td>
          <td class="bar">
            <BarLine :whole="tally.participating.area_m2" :parts="bar(o, o.area_m2)" :line="(100 * num) / den" />
          </td>
          <td class="n">{{ area(o.area_m2) }}<span class="phone-only"> ㎡</span></td>
          <td class="n soft">{{ rateWords(o.rate.area_bp) }}</td>
          <td class="n">
            <span class="tag" :class="isElected(o) ? 'done' : o.standing === 'tied' ? 'wait' : 'none'">{{
              standingInWords(o, tally)
            }}</span>
          </td>
        </tr>
      </tbody>
    </table>
    <p class="hint">
      都不同意 {{ count(tally.oppose!.heads) }} 户，弃权 {{ count(tally.abstain!.heads) }} 户；无效
      {{ count(tally.invalid!.heads) }} 户，不计入参与。
    </p>
    <p v-if="tally.lot" class="hint">
      {{ fullDay(tally.lot.drawn_on) }}抽签，见证人：{{ tally.lot.witnesses.join('、') }}。
    </p>
  </section>
</template>

<style scoped>
.unsettled {
  display: flex;
  align-items: center;
  gap: 12px;
  margin-bottom: 8px;
}
.unsettled > p {
  flex: 1;
}
.t td:first-child {
  min-width: 6em;
}
.t .bar {
  width: 18%;
  text-align: center;
  vertical-align: middle;
}
@media screen and (max-width: 600px) {
  .cards tr {
    grid-template-columns: 1fr 7em 5em;
    align-items: center;
  }
  .cards td:first-child {
    grid-column: 1 / 3;
    font-weight: 600;
  }
  .cards td:last-child {
    grid-area: 1 / 3;
  }
  .cards .bar {
    width: auto;
  }
}
</style>
