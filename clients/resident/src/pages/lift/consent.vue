<script setup lang="ts">
// Whether an owner lets the lift occupy the home's own part. The answer holds for one version and can be changed.
// The page also asks about her compensation: with about=compensation, or if no consent is open.
import { computed, ref, watch } from 'vue'
import AgreementScreen from '../../parts/AgreementScreen.vue'
import Opening from '../../parts/Opening.vue'
import { go } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useAgreement } from '../../use/agreement'
import { sumToPay } from '../../words/advance'
import { liftSuspended, sayEnded, whyNothingToPay } from '../../words/liftsteps'
import CompensationQuestion from './CompensationQuestion.vue'

const title = '加装电梯'
const changing = ref(false)
const { params, mine, isRevised, write, ask, failed, refresh } = useAgreement('consent', (consent) => {
  if (mine.value) mine.value.consent = consent
  changing.value = false
})
const about = ref<string>()
onPageLoad((page) => (about.value = page.about))
// A message names no subject. The choice is made once, so that an answer does not change the screen.
watch(mine, (own) => {
  const isCompensationOpen = !!own?.consent && own.compensation?.answer === 'unanswered'
  const isOnlyCompensated = !own?.occupied && !!own?.compensation_fen
  if (own) about.value ??= isCompensationOpen || isOnlyCompensated ? 'compensation' : 'consent'
})
const sayAnswer = (accept: boolean): string => (accept ? '同意占用' : '不同意占用')
const obstacle = computed(() => {
  if (mine.value?.shares_hidden) return '这件事要房主来回话'
  if (!mine.value?.occupied) return '这个方案不占用您家的地方'
  if (mine.value.ended) return sayEnded(mine.value)
  if (mine.value.suspended) return liftSuspended
  if (mine.value.relation !== 'owner') return '这件事要房主来回话'
  return mine.value.paper_only ? '单位的房子，请把盖章的同意书交给社区' : ''
})
const given = computed(() => (obstacle.value || changing.value ? undefined : mine.value?.consent))
const head = computed(() => {
  if (given.value) return `记下了，您家${sayAnswer(given.value.accept)}`
  return obstacle.value || '要占您家的地方，您同意吗？'
})
const answers = computed(() => {
  if (obstacle.value || given.value) return undefined
  const hint = sumToPay(mine.value!) ? '只问占地方，出钱另外签字' : whyNothingToPay(mine.value!)
  return { yes: '同意占用', no: '不同意', hint }
})
const SCOPE = '只对这一版方案算数。方案改了，会重新问您。'

function answer(accept: boolean): void {
  const words = sayAnswer(accept)
  const confirm = accept ? '确定同意' : '确定不同意'
  ask({ accept, words: `您选的“${words}”`, title: `${words}您家的地方？`, content: SCOPE, confirm })
}
</script>
<template>
  <CompensationQuestion
    v-if="mine && about === 'compensation'"
    :mine="mine"
    @answered="mine.compensation = $event"
    @outdated="refresh"
  />
  <AgreementScreen
    v-else-if="mine"
    :title="title"
    :mine="mine"
    :write="write"
    :is-revised="isRevised"
    :head="head"
    :line="given ? SCOPE : ''"
    :answers="answers"
    @answer="answer"
  >
    <template v-if="given">
      <button class="more" @click="changing = true">想改一改 ›</button>
      <button class="more" @click="go('lift/object', params)">有意见，告诉社区 ›</button>
      <button v-if="given.channel === 'paper'" class="more" @click="go('doubts/entered')">纸上的字不是我签的 ›</button>
    </template>
  </AgreementScreen>
  <Opening v-else :title="title" :failed="failed" @again="refresh" />
</template>
