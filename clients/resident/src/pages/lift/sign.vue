<script setup lang="ts">
// Signing how the cost of a lift is shared, or refusing to.
import { computed, ref, watch } from 'vue'
import type { Schema } from '../../api/call'
import DeniedList from '../../entries/DeniedList.vue'
import AgreementScreen from '../../parts/AgreementScreen.vue'
import ChoiceButton from '../../parts/Choice.vue'
import ListRow from '../../parts/ListRow.vue'
import MessageScreen from '../../parts/MessageScreen.vue'
import NotHandedIn from '../../parts/NotHandedIn.vue'
import Opening from '../../parts/Opening.vue'
import Screen from '../../parts/Screen.vue'
import { go, replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useAgreement } from '../../use/agreement'
import { useWrite } from '../../use/write'
import { yuan } from '../../words/amounts'
import { homesIn } from '../../words/lift'
import { priceOf, sayStanding, sayOwnPaper, whyNoSignature } from '../../words/liftsteps'

const { id, params, plan, mine, unread, readVersion, failed, refresh } = useAgreement()
const signs = ref<boolean>()
const homes = computed(() => (plan.value ? homesIn(plan.value) : 0))
const reconsiders = ref(false)
const { running, refused, noNetwork, held, submit, again } = useWrite<Schema['LiftSignatureBody']>(
  () => `agreement.${id.value}.${mine.value?.property_id}`,
  ({ accept }) => {
    if (accept) return replaceBy('lift/pay', { ...params.value, signed: '1' })
    if (mine.value) mine.value.refused = true
    reconsiders.value = false
    signs.value = undefined
  },
)
const obstacle = computed(() => (mine.value && !running.value ? whyNoSignature(mine.value) : ''))
onPageLoad((page) => (reconsiders.value = !!page.again))
function goOn(version: number) {
  readVersion.value = version
  signs.value = undefined
  refused.value = ''
}
watch(refused, (why) => why && refresh()) // there may be a newer version
function handIn() {
  if (signs.value === undefined || !mine.value || running.value) return
  submit(signs.value ? '您的签字' : '您选的“不签”', 'lift/sign', 'put', '/api/v1/lift-plans/{id}/agreement/{property_id}', {
    path: { id: id.value, property_id: mine.value.property_id },
    body: { accept: signs.value, agreement_version: readVersion.value },
  })
}
</script>
<template>
  <NotHandedIn v-if="held" title="签字" :who="mine?.label ?? ' '" :words="held.words" :no-network="noNetwork" @again="again" />
  <MessageScreen v-else-if="mine && obstacle" title="签字" :who="mine.label" :head="obstacle" :line="sayOwnPaper(mine)">
    <DeniedList :denied="mine.denied" />
    <button v-if="mine.agreement?.accept && !mine.agreement_formed && mine.relation === 'owner'" class="more" @click="go('lift/unsign', params)">收回签字 ›</button>
    <button v-if="mine.agreement?.channel === 'paper' && mine.relation === 'owner'" class="more" @click="go('doubts/entered')">纸上的字不是我签的 ›</button>
    <button v-if="!mine.agreement?.outside" class="more" @click="go('text/paper', { plan: id })">看协议全文 ›</button>
  </MessageScreen>
  <MessageScreen v-else-if="mine?.refused && !reconsiders" title="签字" :who="mine.label" head="记下了，您家不签" line="这一版协议，手机上不再催您。社区看得到，可能会找您商量。">
    <view class="paper list">
      <ListRow icon="messageSquareWarning" head="有意见" line="告诉社区为什么" @open="go('lift/object', { id, home: mine.property_id })" />
      <ListRow icon="penLine" head="改主意了，想签" @open="reconsiders = true" />
    </view>
  </MessageScreen>
  <AgreementScreen v-else-if="plan && mine && unread" :plan="plan" :mine="mine" :text="unread" :changed="readVersion > 0" @read="goOn" />
  <Screen v-else-if="plan && mine" title="签字" :who="mine.label + '　装电梯'" :aloud="['费用这样分，您签字吗？', `您家出${yuan(priceOf(mine))}`, ...(plan.clauses ?? [])]" :after="signs === undefined">
    <view class="ask">费用这样分，您签字吗？</view>
    <view v-if="plan.clauses?.length" class="paper">
      <view class="sub">协议里另外写了{{ plan.clauses.length }}条，看完再往下选</view>
      <view v-for="(clause, i) in plan.clauses" :key="i" class="lead plain text">{{ i + 1 }}. {{ clause }}</view>
    </view>
    <button class="more" @click="readVersion = 0">看协议全文 ›</button>
    <ChoiceButton :label="`我签字，出${yuan(priceOf(mine))}`" :note="mine.signs_last ? '只差您家了，签了就不能收回' : `${homes}户没签齐以前，可以收回`" :on="signs === true" @choose="signs = true" />
    <ChoiceButton label="不签" note="社区看得到，以后还可以改" :on="signs === false" @choose="signs = false" />
    <view class="paper">
      <view class="facts first">
        <view class="name">您家出</view><view class="value">{{ yuan(priceOf(mine)) }}</view>
        <view class="name">以后每年</view><view class="value">{{ plan.running ? `${yuan(mine.yearly_fen)}，电费和维护` : '电费和维护另外出，多少还没有估算' }}</view>
      </view>
    </view>
    <view v-if="sayStanding(mine)" class="lead">{{ sayStanding(mine) }}</view>
    <template #foot>
      <view :class="['say', refused ? 'now' : '']">{{ refused || `${homes}户都签了才生效。方案改了要重新签` }}</view>
      <button :class="['do', signs !== undefined && !running ? '' : 'off']" @click="handIn">
        {{ running ? '正在交' : signs === undefined ? '先选一个' : signs ? '提交：我签字' : '提交：不签' }}
      </button>
    </template>
  </Screen>
  <Opening v-else title="签字" :failed="failed" @again="refresh" />
</template>
