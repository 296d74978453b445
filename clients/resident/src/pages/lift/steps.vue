<script setup lang="ts">
// One's lift: the office's stage, and the home's next step in it.
import { computed } from 'vue'
import DeniedList from '../../entries/DeniedList.vue'
import { findPlace, listParams } from '../../next/steps'
import CallRow from '../../parts/CallRow.vue'
import LiftStage from '../../parts/LiftStage.vue'
import ListRow from '../../parts/ListRow.vue'
import Opening from '../../parts/Opening.vue'
import OwnSum from '../../parts/OwnSum.vue'
import OutsideRows from '../../parts/OutsideRows.vue'
import Screen from '../../parts/Screen.vue'
import { listRelativesBills } from '../../paying/bill'
import { go, replaceBy } from '../../platform/navigate'
import { onPageLoad } from '../../platform/params'
import { useHome } from '../../use/home'
import { usePledges, useShare } from '../../use/lift'
import { yuan } from '../../words/amounts'
import { sayPledgeInDoubt } from '../../words/entries'
import { isVoteOver, maySign, priceOf, sayIdle, sayStanding, whyNothingToPay } from '../../words/liftsteps'
import { headOfPledge, pledgeFor } from '../../words/pledge'
import { sayStale } from '../../words/stale'

const { id, params, mine, at, failed: shareFailed, show: showShare, readParams } = useShare()
const { data: home, failed: homeFailed, show: showHome } = useHome()
const pledges = usePledges()
const failed = computed(() => shareFailed.value ?? homeFailed.value)
const pledge = computed(() => pledgeFor(pledges.all.value, id.value, mine.value?.property_id))
const step = computed(() => {
  const bill = listRelativesBills(home.value).find((b) => b.purpose.id === id.value)
  const targets = [id.value, mine.value?.way?.motion_id, mine.value?.way?.notice_id, pledge.value?.id, bill?.pledge_id]
  return home.value?.next?.find(
    (s) => targets.includes(s.target_id) && (!s.property_id || s.property_id === mine.value?.property_id),
  )
})
const head = computed(() => step.value?.title ?? sayIdle(mine.value!))
const pays = computed(() => !whyNothingToPay(mine.value!))
const sum = computed(() => {
  const fen = priceOf(mine.value!)
  if (step.value?.code === 'sign') return { name: '您家出', fen }
  if (step.value?.code === 'pay') return undefined
  return pays.value && !pledge.value && !mine.value!.refused ? { name: '按方案您家出', fen } : undefined
})
const advice = computed(() => {
  const own = mine.value!
  if (sayStanding(own) || own.ended) return sayStanding(own)
  return step.value?.code === 'sign' ? '先看协议再签，也可以不签。' : whyNothingToPay(own)
})
const aloud = computed(() => {
  const { way, ended } = mine.value!
  const stage = ended ? [] : [`现在：${way.name}`, way.detail ?? '']
  return [...stage, head.value, sum.value ? sum.value.name + yuan(sum.value.fen) : '', advice.value]
})
const open = () => Promise.all([showShare(), showHome(), pledges.show()])

onPageLoad((page) => {
  readParams(page)
  open()
})
</script>
<template>
  <Screen
    v-if="mine?.way && home && pledges.data.value"
    title="加装电梯"
    :who="mine.label"
    :aloud="aloud"
    :strip="sayStale(failed, at)"
  >
    <LiftStage v-if="!mine.ended" :way="mine.way" />
    <DeniedList :denied="mine.denied" />
    <view class="paper lift-task">
      <view class="ask">{{ head }}</view>
      <OwnSum v-if="sum" :name="sum.name" :fen="sum.fen" />
      <view v-if="advice" class="small">{{ advice }}</view>
      <button v-if="step" class="do" @click="go(findPlace(step).page, listParams(step))">{{ step.button }}</button>
      <button
        v-else-if="mine.refused && maySign(mine)"
        class="more"
        @click="go('lift/sign', { ...params, again: '1' })"
      >
        改主意了，想签 ›
      </button>
    </view>
    <view class="paper list">
      <ListRow
        v-if="mine.other_in_force"
        icon="arrowUpDown"
        head="看定下的方案"
        @open="replaceBy('lift/steps', { ...params, id: mine.other_in_force })"
      />
      <ListRow
        v-if="pledge"
        icon="wallet"
        :head="sayPledgeInDoubt(pledge, mine.denied) || headOfPledge(pledge, !!mine.agreement?.accept)"
        line="交钱、证明"
        @open="go('lift/pay', params)"
      />
      <ListRow
        icon="calculator"
        :head="pays ? '看方案，这笔钱怎么算的' : '看方案'"
        :line="pays && !pledge && !isVoteOver(mine) ? '看了可以说愿不愿意' : ''"
        @open="go('lift/share', params)"
      />
      <ListRow
        v-if="mine.way.motion_id"
        icon="vote"
        :head="isVoteOver(mine) ? '看投票结果' : '看投票'"
        @open="go(isVoteOver(mine) ? 'motion/result' : 'motion/detail', { id: mine.way.motion_id })"
      />
      <ListRow
        v-if="mine.way.notice_id"
        icon="megaphone"
        head="看公示"
        @open="go('notice/detail', { id: mine.way.notice_id })"
      />
      <ListRow
        v-if="mine.consent"
        icon="house"
        head="占用您家的地方"
        line="看您的回话"
        @open="go('lift/consent', params)"
      />
      <ListRow
        v-if="mine.relation === 'owner' && !mine.ended"
        icon="messageSquareWarning"
        head="有意见"
        line="告诉社区"
        @open="go('lift/object', { id, home: mine.property_id })"
      />
      <ListRow icon="landmark" head="电梯的钱" line="从哪里来，花到哪里去" @open="go('lift/funds', params)" />
      <ListRow icon="clipboardList" head="看全部手续" line="哪天办的，谁办的" @open="go('lift/official', { id })" />
      <ListRow
        v-for="other in mine.other_homes"
        :key="other.id"
        icon="house"
        :head="`换成${other.label}`"
        @open="replaceBy('lift/steps', { id, home: other.id })"
      />
      <CallRow v-if="mine.telephone" name="想问一问，找社区" :number="mine.telephone" />
    </view>
    <OutsideRows v-if="mine.outside_records" :records="mine.outside_records" />
  </Screen>
  <Opening v-else title="加装电梯" :failed="failed ?? pledges.failed.value" @again="open" />
</template>
<style>
.phone .lift-task .do {
  margin-top: 14px;
}
</style>
