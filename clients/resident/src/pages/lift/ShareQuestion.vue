<script setup lang="ts">
// Whether an owner would pay her share under a plan. A yes is the home's pledge, and a no withdraws it.
import { computed, reactive, ref, watch } from 'vue'
import type { Schema } from '../../api/call'
import DeniedList from '../../entries/DeniedList.vue'
import AdvanceSums from '../../parts/AdvanceSums.vue'
import LineIcon from '../../parts/LineIcon.vue'
import ListRow from '../../parts/ListRow.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import OwnSum from '../../parts/OwnSum.vue'
import { go, replaceBy } from '../../platform/navigate'
import { usePlanAndShare } from '../../use/lift'
import { useWrite } from '../../use/write'
import { namePaying, sayAdvanceSums, sumToPay } from '../../words/advance'
import { yuan } from '../../words/amounts'
import { homesIn } from '../../words/lift'
import { explainAnswer, sayAnswer, whyNoQuestion } from '../../words/liftsteps'
import ConditionScreen from './ConditionScreen.vue'
import QuestionScreen from './QuestionScreen.vue'

const props = defineProps<{ planId: string; homeId?: string }>()
defineOptions({ options: { virtualHost: true } })

const title = '加装电梯'
const ANSWERS = { yes: '愿意', if: '有条件地愿意', no: '不愿意' }
const NOTE = '只是先问问，不算投票、签字。说了愿意，也不是非出不可。'
const { params, plan, mine, failed, open, show, refresh } = usePlanAndShare()
const step = ref<'question' | 'condition'>() // what she tapped for; else the home's answer decides
const write = reactive(useWrite(() => `pledge.${props.planId}.${mine.value?.property_id}`, showSaved))
const head = computed(() => {
  const { variants, title: name, back_fen: back } = mine.value!
  return (variants.length > 1 ? `按“${name}”，` : '按这个方案，') + (back ? '您家要先垫补贴' : '您家要出')
})
const yearly = computed(() =>
  plan.value?.running ? `以后每年估计再出${yuan(mine.value!.yearly_fen)}` : '以后每年的电费、维护另外出，还没有估算',
)

function showSaved(saved: Schema['PledgeBody'] | Schema['ResidentUnitIntentsBody']): void {
  step.value = undefined
  if (mine.value) mine.value.answer = 'unit_id' in saved ? { will_pay: 'no' } : { will_pay: 'yes', ...saved.only_if }
}

function pledge(condition?: Schema['OnlyIfBody']): void {
  const { property_id, version } = mine.value!
  const words = `您选的“${condition ? ANSWERS.if : ANSWERS.yes}”`
  write.submit(words, 'lift/wish', 'put', '/api/v1/lift-plans/{id}/pledges/{property_id}', {
    path: { id: props.planId, property_id },
    body: {
      plan_version: version,
      sources: [{ source: 'cash', amount_fen: sumToPay(mine.value!) }],
      only_if: condition,
    },
  })
}

function answer(value: string): void {
  if (value === 'yes') return pledge()
  if (value === 'if') return void (step.value = 'condition')
  write.submit(`您选的“${ANSWERS.no}”`, 'lift/wish', 'put', '/api/v1/units/{unit_id}/lift-intents/{property_id}', {
    path: { unit_id: plan.value!.unit_id, property_id: mine.value!.property_id },
    body: { stance: 'neutral', will_pay: 'no', plan_id: props.planId, plan_version: mine.value!.version },
  })
}

// After a refusal there may be a newer version, whose sum she must read first.
watch(
  () => write.refused,
  (why) => {
    if (!why) return
    step.value = 'question'
    refresh()
  },
)
open({ id: props.planId, home: props.homeId })
</script>
<template>
  <Opening v-if="!plan || !mine" :title="title" :failed="failed" @again="show" />
  <NotHandedIn
    v-else-if="write.held"
    :title="title"
    :who="mine.label"
    :words="write.held.words"
    :no-network="write.noNetwork"
    @again="write.again()"
  />
  <MessageScreen
    v-else-if="!mine?.may_answer || (mine?.answer && !step)"
    :title="title"
    :who="mine.label"
    :head="mine.may_answer ? sayAnswer(mine) : whyNoQuestion(mine)"
    :line="mine.may_answer ? explainAnswer(mine) : ''"
  >
    <DeniedList :denied="mine.denied" />
    <view class="paper list">
      <ListRow v-if="mine.may_answer" head="想改一改" @open="step = 'question'" />
      <ListRow head="看方案" @open="go('lift/share', params)" />
      <ListRow
        v-for="other in mine.other_homes"
        :key="other.id"
        :head="`换成${other.label}`"
        @open="replaceBy('lift/wish', { id: planId, home: other.id })"
      />
    </view>
  </MessageScreen>
  <ConditionScreen
    v-else-if="step === 'condition'"
    :who="mine.label"
    :payers="homesIn(plan)"
    :verb="namePaying(mine)"
    :is-running="write.running"
    @send="pledge"
    @back="step = 'question'"
  />
  <QuestionScreen
    v-else
    :who="mine.label"
    :aloud="[head, ...(mine.back_fen ? sayAdvanceSums(mine) : [yuan(mine.share_fen)]), yearly, NOTE]"
    question="您家愿意出吗？"
    :answers="ANSWERS"
    :write="write"
    @answer="answer"
  >
    <view class="sub text">{{ head }}</view>
    <AdvanceSums v-if="mine.back_fen" :own="mine" />
    <OwnSum v-else :fen="mine.share_fen" />
    <view>{{ yearly }}</view>
    <button class="more" @click="go('lift/share', params)">看方案，钱怎么算的 ›</button>
    <view><LineIcon name="info" />{{ NOTE }}</view>
    <DeniedList :denied="mine.denied" />
  </QuestionScreen>
</template>
