<script setup lang="ts">
// Whether an owner lets the lift occupy the home's own part. The answer holds for one version and can be changed.
import { computed, reactive, ref, watch } from 'vue'
import type { Schema } from '../../api/call'
import DeniedList from '../../entries/DeniedList.vue'
import AgreementScreen from '../../parts/AgreementScreen.vue'
import ChoiceScreen from '../../parts/ChoiceScreen.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import Opening from '../../parts/Opening.vue'
import { go } from '../../platform/navigate'
import { useAgreement } from '../../use/agreement'
import { useWrite } from '../../use/write'
import { yuan } from '../../words/amounts'
import { liftSuspended, sayEnded } from '../../words/liftsteps'

const title = '加装电梯'
const answers = { yes: '同意占用', no: '不同意占用' }
const { id, plan, mine, unread, readVersion, failed, refresh } = useAgreement()
const changing = ref(false)
const write = reactive(
  useWrite<Schema['LiftSignatureBody']>(
    () => `consent.${id.value}.${mine.value?.property_id}`,
    (consent) => {
      if (mine.value) mine.value.consent = consent
      changing.value = false
    },
  ),
)
const obstacle = computed(() => {
  if (!mine.value?.occupied) return '这个方案不占用您家的地方'
  if (mine.value.ended) return sayEnded(mine.value)
  if (mine.value.suspended) return liftSuspended
  return mine.value.relation === 'owner' ? '' : '这件事要房主来回话'
})
const terms = computed(() => {
  const place = plan.value?.works?.place
  const compensation = mine.value?.compensation_fen
  return (
    (place ? `电梯装在：${place}。\n` : '') +
    (compensation ? `给您家补偿${yuan(compensation)}。` : '方案里没有给您家补偿。')
  )
})

function goOn(version: number) {
  readVersion.value = version
  write.refused = ''
}
watch(
  () => write.refused,
  (why) => why && refresh(), // there may be a newer version
)

function answer(value: string) {
  if (!mine.value) return
  const accept = value === 'yes'
  const words = `您选的“${accept ? answers.yes : answers.no}”`
  write.submit(words, 'lift/consent', 'put', '/api/v1/lift-plans/{id}/consent/{property_id}', {
    path: { id: id.value, property_id: mine.value.property_id },
    body: { accept, agreement_version: readVersion.value },
  })
}
</script>
<template>
  <Opening v-if="!plan || !mine" :title="title" :failed="failed" @again="refresh" />
  <MessageScreen v-else-if="obstacle" :title="title" :who="mine.label" :head="obstacle" />
  <MessageScreen
    v-else-if="mine?.consent && !changing && !write.held && !write.running"
    :title="title"
    :who="mine.label"
    :head="`记下了，您家${mine.consent.accept ? answers.yes : answers.no}`"
    line="只对这一版方案算数。方案改了，会重新问您。"
  >
    <DeniedList :denied="mine.denied" />
    <button class="more" @click="changing = true">想改一改 ›</button>
    <button class="more" @click="go('lift/object', { id, home: mine.property_id })">有意见，告诉社区 ›</button>
    <button v-if="mine.consent.channel === 'paper'" class="more" @click="go('doubts/entered')">
      纸上的字不是我签的 ›
    </button>
  </MessageScreen>
  <AgreementScreen
    v-else-if="unread && !write.held"
    :plan="plan"
    :mine="mine"
    :text="unread"
    :changed="readVersion > 0"
    @read="goOn"
  />
  <ChoiceScreen
    v-else
    :title="title"
    :who="mine.label"
    question="要占您家的地方，您同意吗？"
    :answers="answers"
    :note="terms"
    :write="write"
    @answer="answer"
  >
    <button class="more" @click="readVersion = 0">看协议全文 ›</button>
  </ChoiceScreen>
</template>
