<script setup lang="ts">
// The phone looks for its ballot in the signed result, by the receipt that it stored, or else by the server's copy.
import { computed, ref } from 'vue'
import { call, Refused, Unanswered } from '../../api/call'
import DenialLink from '../../ballot/DenialLink.vue'
import MarkList from '../../ballot/MarkList.vue'
import { isYesOrNo } from '../../ballot/marks'
import Screen from '../../parts/Screen.vue'
import { inWechatBrowser } from '../../platform/login'
import { dial } from '../../platform/media'
import { goBack } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { saveText } from '../../platform/save'
import { readReceipt, type StoredReceipt } from '../../receipts/stored'
import { findBallot } from '../../receipts/verify'
import { COPY_NOTE, sayCheck, type Check } from '../../receipts/words'
import { useQuery } from '../../use/query'
import { receiptNumber } from '../../words/amounts'
import { moment } from '../../words/dates'
import { sayAddress } from '../../words/homes'
import { casterOf, choiceWord, countedOf, homesOf, sayDoubt } from '../../words/motion'
import { phrases, shortTitle } from '../../words/plain'

const id = ref('')
const voter = ref('')
const stored = ref<StoredReceipt>()
const isCopy = ref(false)
const check = ref<Check>('running')
const trouble = ref('')
const countedDigest = ref('')

const motion = useQuery(
  () => 'motion.' + id.value,
  () => call('get', '/api/v1/motions/{id}', { path: { id: id.value } }),
)
const me = useQuery(
  () => 'me',
  () => call('get', '/api/v1/me', {}),
)
const ballot = computed(() => motion.data.value?.my_ballots.find((b) => b.voter_id === voter.value))
const later = computed(() => {
  const counts = check.value === 'replaced' && ballot.value?.receipt?.digest === countedDigest.value
  return counts ? ballot.value : undefined
})
const telephone = computed(() => {
  const homes = me.data.value?.bindings.filter((b) => b.telephone) ?? []
  const estate = motion.data.value?.estate_id
  return homes.find((b) => !estate || b.estate_id === estate)?.telephone
})
// An assembly or an election, whose marks take a list.
const listed = computed(() => (motion.data.value && !isYesOrNo(motion.data.value) ? motion.data.value : undefined))
const saysChoice = computed(() => !listed.value && !stored.value?.marks && !stored.value?.options)
const doubt = computed(() => sayDoubt(ballot.value))
// That a doubted ballot is in the result is no good news.
const isFoundInDoubt = computed(() => !!doubt.value && check.value === 'found')
const words = computed(() =>
  isFoundInDoubt.value
    ? { head: doubt.value, line: countedOf(motion.data.value!, ballot.value!) + '。' }
    : sayCheck(check.value, isCopy.value),
)
const number = computed(() => receiptNumber(stored.value?.receipt.digest ?? ''))
const needsHelp = computed(() => ['missing', 'voided', 'invalid'].includes(check.value))

onPageLoad((query) => {
  id.value = query.id ?? ''
  voter.value = query.voter ?? ''
  stored.value = readReceipt(id.value, voter.value)
  void Promise.all([stored.value && motion.show(), me.show(), runCheck()])
})

/** fetchCopy gets the server's receipt. It is never stored: it would then pass for the phone's own. */
async function fetchCopy() {
  await motion.refresh()
  if (motion.failed.value) throw motion.failed.value
  const { receipt, cast_at, choice, marks, options } = ballot.value ?? {}
  stored.value = receipt && cast_at ? { voter_id: voter.value, cast_at, choice, marks, options, receipt } : undefined
  isCopy.value = !!stored.value
}

async function runCheck() {
  check.value = 'running'
  trouble.value = ''
  try {
    if (!stored.value || isCopy.value) await fetchCopy()
    if (!stored.value) return void (check.value = 'no_receipt')
    const path = { id: id.value, voter_id: voter.value }
    const proof = await call('get', '/api/v1/motions/{id}/ballots/{voter_id}/proof', { path })
    countedDigest.value = proof.leaf?.digest ?? ''
    check.value = findBallot(stored.value.receipt, proof)
    if (check.value === 'replaced') await motion.refresh() // what the phone saw last may be the earlier ballot
  } catch (error) {
    if (!(error instanceof Refused || error instanceof Unanswered)) throw error
    const byCode: Record<string, Check> = { evidence_broken: 'missing', motion_not_closed: 'not_sealed' }
    check.value = (error instanceof Refused && byCode[error.code]) || 'unchecked'
    if (check.value === 'unchecked') trouble.value = error.message
  }
}

function save() {
  const name = `回执${receiptNumber(stored.value!.receipt.digest).replace(' ', '')}${isCopy.value ? '（服务器副本）' : ''}.json`
  saveText(name, JSON.stringify(stored.value, null, 2))
}
</script>
<template>
  <Screen
    title="核对我的票"
    :who="motion.data.value ? shortTitle(motion.data.value.title) : ' '"
    :aloud="[words.head, isCopy ? COPY_NOTE : '', words.line, number && '回执号' + number]"
  >
    <view :class="['ask phrased', check === 'found' && !doubt ? 'good' : '', needsHelp ? 'lacking' : '']">{{
      phrases(words.head)
    }}</view>
    <view v-if="isCopy" class="paper warning">{{ COPY_NOTE }}</view>
    <view class="lead plain">{{ words.line }}</view>
    <view v-if="doubt && !isFoundInDoubt" class="paper warning">{{ doubt }}</view>
    <DenialLink v-if="ballot && doubt" :ballot="ballot" />
    <view v-if="stored && check === 'missing'" class="paper">
      <view class="strong">1. 打电话给社区，报回执号</view>
      <view class="sub">{{ number }}</view>
      <view class="small">{{ moment(stored.cast_at) }}交的</view>
      <view class="strong second-step">2. 查清以前，{{ inWechatBrowser || isCopy ? '先截图留着' : '别删小程序' }}</view>
      <view v-if="!isCopy" class="small">您的回执存在这部手机里</view>
    </view>
    <view v-else-if="stored" class="paper">
      <view class="facts first">
        <view class="name">回执号</view>
        <view class="value">{{ number }}</view>
        <view v-if="saysChoice" class="name">{{ isCopy ? '票上选的' : '您选的' }}</view>
        <view v-if="saysChoice" class="value">{{ choiceWord(stored.choice) }}</view>
        <view v-if="ballot" class="name">房子</view>
        <view v-if="ballot" class="value">{{ sayAddress(motion.data.value!.scope, homesOf(ballot)) }}</view>
        <view v-if="isCopy && ballot" class="name">谁投的</view>
        <view v-if="isCopy && ballot" class="value">{{ casterOf(ballot) }}</view>
        <view class="name">时间</view>
        <view class="value">{{ moment(stored.cast_at) }}</view>
      </view>
    </view>
    <MarkList v-if="listed && stored" :vote="listed" :ballot="stored" />
    <view v-if="later" class="paper">
      <view class="strong">后来那一票{{ listed ? '在下面' : `是“${choiceWord(later.choice)}”` }}</view>
      <view class="small">{{ casterOf(later) }}，{{ moment(later.cast_at!) }}</view>
    </view>
    <MarkList v-if="listed && later" :vote="listed" :ballot="later" />
    <view v-if="stored && (!inWechatBrowser || needsHelp)" class="paper list">
      <!-- uni-app stays within the tap only if the very element that is touched says so. -->
      <button v-if="!inWechatBrowser" class="row" data-eventsync="true" @click="save">
        <view data-eventsync="true">
          <view class="strong" data-eventsync="true">保存回执</view>
          <view class="small" data-eventsync="true">
            {{ needsHelp ? '另存一份，留作凭据' : '留个凭据，也能请别人再核对' }}
          </view>
        </view>
      </button>
      <button v-if="check === 'missing'" class="row" @click="runCheck">
        <view>
          <view class="strong">再核对一次</view>
          <view class="small">不会改动您的票</view>
        </view>
      </button>
      <button v-if="needsHelp" class="row still" @click="dial('12345')">
        <view>
          <view class="strong">社区说不清楚</view>
          <view class="small">打12345政务热线</view>
        </view>
        <view class="pill good dial-word">拨打</view>
      </button>
    </view>
    <template #foot>
      <view v-if="trouble" class="say now">{{ trouble }}</view>
      <view v-else-if="telephone && (isCopy || check !== 'found')" class="say">
        社区电话 <text class="strong">{{ telephone }}</text>
      </view>
      <button v-if="check === 'unchecked'" class="do" @click="runCheck">再试一次</button>
      <button v-else-if="needsHelp && telephone" class="do" @click="dial(telephone)">打电话给社区</button>
      <button v-else class="do" @click="goBack">知道了</button>
    </template>
  </Screen>
</template>
<style>
.lacking {
  color: var(--wait);
}
.second-step {
  margin-top: 16px;
}
.dial-word {
  flex: none;
}
</style>
