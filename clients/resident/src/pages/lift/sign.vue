<script setup lang="ts">
// Signing how the cost of a lift is shared, refusing to, or taking the signature back.
import { computed, ref } from 'vue'
import AgreementScreen from '../../parts/AgreementScreen.vue'
import Opening from '../../parts/Opening.vue'
import { go, replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useAgreement } from '../../use/agreement'
import { yuan } from '../../words/amounts'
import { paysFirst, priceOf, whyNoSignature } from '../../words/liftsteps'

const title = '签电梯协议'
const reconsiders = ref(false)
const tookBack = ref(false)
const { params, mine, isRevised, write, ask, failed, refresh } = useAgreement('agreement', (signature) => {
  if (signature.accept) return replaceBy('lift/pay', { ...params.value, signed: '1' })
  tookBack.value = isSigned.value
  reconsiders.value = false
  if (mine.value) mine.value = { ...mine.value, agreement: signature, refused: true }
})
onPageLoad((page) => (reconsiders.value = !!page.again))

const isSigned = computed(() => !!mine.value?.agreement?.accept)
const isOwner = computed(() => mine.value?.relation === 'owner')
const obstacle = computed(() => {
  if (!mine.value) return ''
  if (mine.value.verdict === 'passed') return whyNoSignature(mine.value)
  const voteFirst = mine.value.verdict === 'undetermined' ? '投票没能定下来，先不用签字' : '先投票，通过了再签字'
  return whyNoSignature(mine.value) || voteFirst
})
const isRefused = computed(() => !!mine.value?.refused && !reconsiders.value)
const standing = computed(() => {
  if (tookBack.value && isRefused.value)
    return { head: '签字收回了', line: '想签的时候，可以再签。已经交了钱的，请找社区退。' }
  if (isSigned.value && mine.value?.agreement_formed) return { head: obstacle.value, line: '大家都签齐了，不能自己收回。' }
  if (obstacle.value) return { head: obstacle.value }
  if (isRefused.value) return { head: '记下了，您家不签', line: '这一版协议，手机上不再催您。社区可能会找您商量。' }
  return { head: '', line: mine.value?.paper_waiting ? '您家纸上的签字，社区正在核对。' : '' }
})
const answers = computed(() =>
  standing.value.head ? undefined : { yes: '我签字', no: '不签', hint: mine.value?.summary?.condition ?? '' },
)

function answer(accept: boolean): void {
  if (accept) return sign()
  ask({ accept, words: '您选的“不签”', title: '这一版协议，您家不签？', content: '社区看得到，以后还可以改。', confirm: '确定不签' })
}

function sign(): void {
  const sum = yuan(priceOf(mine.value!))
  const back = paysFirst(mine.value!) ? `补贴到了退回${yuan(mine.value!.back_fen)}，没发够就少退。` : ''
  const content = `${back}${mine.value!.summary!.withdrawal}。`
  ask({ accept: true, words: '您的签字', title: `签了字，就是答应${back ? '先交' : '出'}`, sum, content, confirm: '确定签字' })
}

function takeBack(): void {
  const content = '收回以后，答应出的钱也不算了。'
  ask({ accept: false, words: '收回签字', title: '要收回您家的签字吗？', content, confirm: '确定收回' })
}
</script>
<template>
  <AgreementScreen
    v-if="mine"
    :title="title"
    :mine="mine"
    :write="write"
    :is-revised="isRevised"
    :head="standing.head"
    :line="standing.line"
    :answers="answers"
    @answer="answer"
  >
    <button v-if="isOwner && isSigned && !mine.agreement_formed && !mine.ended" class="more" @click="takeBack">
      收回签字 ›
    </button>
    <button v-if="isOwner && mine.agreement?.channel === 'paper'" class="more" @click="go('doubts/entered')">
      纸上的字不是我签的 ›
    </button>
    <template v-if="isRefused && !obstacle">
      <button class="more" @click="reconsiders = true">改主意了，想签 ›</button>
      <button class="more" @click="go('lift/object', params)">有意见，告诉社区 ›</button>
    </template>
  </AgreementScreen>
  <Opening v-else :title="title" :failed="failed" @again="refresh" />
</template>
