<script setup lang="ts">
import { computed } from 'vue'
import BigFigure from '../parts/BigFigure.vue'
import ConsentMeter from '../parts/ConsentMeter.vue'
import { ACCEPTED } from '../waiting/answers'
import { CODES, count } from '../words'
import { rateWords } from './ratios'
import { findAgreeRate, withCaveat, type Tally } from './tally'

// The verdict of one question, and the comparisons that it rests on.
const props = defineProps<{ tally: Tally; headsOnly?: boolean; verdict?: string; withoutTurnout?: boolean }>()
const { headsOnly } = props
const hasOptions = !!props.tally.options?.length
const isBrief = props.withoutTurnout && !headsOnly // an owners' vote in its step: the meter has the rates
const who = headsOnly ? '居民' : '业主'

const agreeRate = computed(() => findAgreeRate(props.tally))

/** The agreement in per cent of the base that the rule names; nothing where that base is empty. */
const shares = computed(() => {
  const { agree, roll, participating, rule, rates } = props.tally
  const base = rule.agree_base === 'roll' ? roll : participating
  const of = rule.agree_base === 'roll' ? '全体' : '参与'
  if (hasOptions || isBrief || !agree || !base.heads) return []
  const byHeads = { value: rateWords(agreeRate.value?.heads_bp), base: `同意户数占${of}户数` }
  const byArea = { value: rateWords(agreeRate.value?.area_bp), base: `同意面积占${of}面积` }
  if (!headsOnly) return [byHeads, byArea]
  if (base === roll) return [byHeads]
  return [byHeads, { value: rateWords(rates.agree_of_roll?.heads_bp), base: '同意户数占全体户数' }]
})

const phoneAnswers = computed((): string => {
  if (!props.tally.phone_answers) return ''
  const { counted, flagged, unmatched, refused, undecided, overridden } = props.tally.phone_answers
  const others = {
    有疑点或无法比对仍计入: flagged,
    计入时姓名未对上名册: unmatched,
    不计入: refused,
    未核对: undecided,
    计入后撤回或改录: overridden,
  }
  const parts = Object.entries(others).flatMap(([words, n]) => (n ? `${words} ${count(n)} 份` : []))
  return [`${ACCEPTED} ${count(counted)} 户`, ...parts].join('；') + '。'
})

const others = computed((): string => {
  const { oppose, abstain, invalid } = props.tally
  const against = hasOptions ? '都不同意' : '不同意'
  return `${against} ${count(oppose!.heads)} 户，弃权 ${count(abstain!.heads)} 户，无效 ${count(invalid!.heads)} 户`
})

const why = computed(() => {
  if (props.tally.caveat === 'challenged') return '以下是封存时的票数，含此后作废的票。'
  if (hasOptions && props.tally.outcome !== 'undetermined') return ''
  const measures = headsOnly ? '参与和同意，两项' : '参与和同意，人数和面积，四项'
  if (props.tally.outcome === 'passed') return measures + '都达到比例。'
  if (props.tally.outcome === 'undetermined') {
    if (props.tally.voided?.heads)
      return `${props.tally.voided.heads} 户的票作废后没有重新投票，连同有争议的票，可能改变结果，须重新表决。`
    const papers = props.tally.readings?.disputable.heads ?? 0
    return `${papers} 户的票填写不清或者共有人意见不一，是否计入参与将改变结果，须重新表决。`
  }
  return props.tally.quorum_met ? `参与的${who}已达到比例，同意的未达到。` : `参与的${who}未达到比例。`
})
</script>

<template>
  <div :class="{ brief: isBrief }">
    <div class="verdict">
      <h2 :class="tally.caveat ?? tally.outcome">{{ verdict ?? withCaveat(tally, CODES.verdict[tally.outcome!]!) }}</h2>
      <span v-if="!isBrief || tally.outcome !== 'passed' || tally.caveat">{{ why }}</span>
      <p v-if="isBrief">
        共 {{ count(tally.roll.heads) }} 户，{{ count(tally.participating.heads) }} 户参与<br />
        <small class="soft">{{ others }}</small>
      </p>
    </div>
    <p v-if="tally.records_altered" class="told late">
      数据库中的名册或表决票在封存后被改动过。所列数字取自签署的结果，分项统计不予显示。
    </p>
    <div v-if="shares.length" class="shares" role="group" aria-label="同意比例">
      <p v-for="figure in shares" :key="figure.base">
        <BigFigure :value="figure.value" size="large" />
        <small>{{ figure.base }}</small>
      </p>
    </div>
    <h3 v-if="!withoutTurnout">全体{{ who }}的参与情况</h3>
    <ConsentMeter
      v-if="!withoutTurnout"
      :part="tally.participating"
      :whole="tally.roll"
      :ratio="tally.rule.quorum"
      :threshold="tally.quorum_threshold"
      :rate="tally.rates.participating"
      :heads-only="headsOnly"
    />
    <h3 v-if="!hasOptions && !isBrief">
      {{ tally.rule.agree_base === 'roll' ? '全体' : '参与' }}{{ who }}的同意情况
      <small v-if="tally.rule.approval_strict">须过半数</small>
    </h3>
    <ConsentMeter
      v-if="!hasOptions"
      v-bind="isBrief ? { role: 'group', 'aria-label': '同意比例', lineLead: '同意须' } : {}"
      :part="tally.agree!"
      :whole="tally.rule.agree_base === 'roll' ? tally.roll : tally.participating"
      :ratio="tally.rule.approval"
      :threshold="tally.approval_threshold"
      :rate="agreeRate"
      :strict="tally.rule.approval_strict"
      agreed
      :heads-only="headsOnly"
    />
  </div>
  <p v-if="!isBrief && (verdict || withoutTurnout)" class="hint">{{ others }}。</p>
  <p v-if="phoneAnswers" class="hint">{{ phoneAnswers }}</p>
  <details class="hint">
    <summary>
      未参与的 {{ count(tally.roll.heads - tally.participating.heads) }} 户不计为同意，也不计为不同意。<span class="law"
        >查看条文</span
      >
    </summary>
    {{ tally.rule.citation }}
  </details>
</template>

<style scoped>
.verdict {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 14px;
  font-size: 16px;
}
.verdict h2 {
  flex: none;
  max-width: 100%;
  font-size: 30px;
  line-height: 1.3;
}
.brief {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 24px;
}
.brief > * {
  flex: 1 1 300px;
}
.brief > .verdict {
  flex: 0 1 230px;
  font-size: 14px;
}
.brief h2.passed {
  font-size: 52px;
}
.passed {
  color: var(--brand);
}
.undetermined,
.challenged {
  color: var(--wait);
}
h3 {
  font-size: 14px;
  margin-top: 16px;
}
.hint + .hint {
  margin-top: 4px;
}
summary {
  list-style: none;
}
.law {
  color: var(--brand);
}
h3 small {
  color: var(--ink-2);
  font-size: 14px;
  font-weight: 400;
}
.shares {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 40px;
  margin-top: 12px;
}
.shares small {
  display: block;
  color: var(--ink-2);
}
</style>
