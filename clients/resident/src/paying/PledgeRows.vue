<script setup lang="ts">
// What else one can read or do about a pledge.
import { computed } from 'vue'
import ListRow from '../parts/ListRow.vue'
import { showDialog } from '../platform/dialog'
import { go, replaceBy } from '../platform/navigate'
import { yuan } from '../words/amounts'
import { maySign, sayOwnPaper, type Share } from '../words/liftsteps'
import { given, hasCertificate, isEnded, isPassedOn, paid, settlementOf, type Pledge } from '../words/pledge'

const props = defineProps<{ pledge?: Pledge; share?: Share }>()
const emit = defineEmits<{ withdraw: []; settlement: [] }>()
defineOptions({ options: { virtualHost: true } })

const params = computed(() => ({ id: props.share?.plan_id, home: props.share?.property_id }))
const stands = computed(() => !!props.pledge && !isEnded(props.pledge) && !isPassedOn(props.pledge))
const isSigned = computed(() => !!props.share?.agreement?.accept)
const isOwner = computed(() => props.share?.relation === 'owner')
const isCertified = computed(() => !!props.pledge && hasCertificate(props.pledge))
const isCollected = computed(() => stands.value && !!props.pledge?.collection_id && !props.pledge.own?.away)
// A signature binds the pledge; towards the estate's works, money that came in does.
const mayWithdraw = computed(() => {
  const { pledge, share } = props
  if (!pledge || !stands.value || pledge.collection_id || pledge.arriving_fen || pledge.said_paid_on) return false
  if (share) return !isSigned.value || !!pledge.gift
  return !paid(pledge) && (!!pledge.gift || !pledge.own?.away)
})

function withdraw(): void {
  showDialog({
    title: `答应的${yuan(props.pledge!.amount_fen)}，要收回吗？`,
    content: '改了主意，可以再来答应。',
    confirm: '收回，不出了',
    cancel: '先留着',
    answered: (isSure) => isSure && emit('withdraw'),
  })
}

const openCollection = ({ collection_id: id, contributor }: Pledge): void =>
  replaceBy('renewal/collection', { id, home: contributor.property_id })
</script>
<template>
  <view v-if="share || isCollected || isCertified || mayWithdraw" class="paper list">
    <ListRow v-if="settlementOf(pledge)" head="这笔钱怎么算的" line="电梯的结算" @open="emit('settlement')" />
    <ListRow v-if="share?.may_answer" head="您家愿不愿意出" line="投票以前可以改" @open="go('lift/wish', params)" />
    <ListRow
      v-else-if="share && maySign(share)"
      head="费用怎么分，签个字"
      line="大家都签了才生效"
      @open="go('lift/sign', params)"
    />
    <ListRow
      v-if="pledge && isCollected"
      head="这笔钱怎么算的"
      :line="given(pledge) || pledge.arriving_fen || pledge.said_paid_on ? '' : '不想出了，也在这里改'"
      @open="openCollection(pledge)"
    />
    <ListRow
      v-if="pledge && isCertified"
      head="看出资证明"
      line="答应了多少，到账了多少"
      @open="go('text/paper', { pledge: pledge.id })"
    />
    <template v-if="share">
      <ListRow v-if="sayOwnPaper(share)" head="您家签的是纸质协议" :line="sayOwnPaper(share)" still />
      <ListRow v-else-if="isSigned" head="看协议全文" @open="go('text/paper', { plan: share.plan_id })" />
      <ListRow head="电梯办到哪一步了" @open="go('lift/steps', params)" />
      <ListRow
        v-if="isSigned && isOwner && !share.agreement_formed && !share.ended"
        head="收回签字"
        line="大家签齐以前可以收回"
        @open="go('lift/sign', params)"
      />
      <ListRow
        v-if="isOwner && share.agreement?.channel === 'paper'"
        head="纸上的字不是我签的"
        @open="go('doubts/entered')"
      />
    </template>
    <ListRow v-if="mayWithdraw" head="不想出了，收回" @open="withdraw" />
  </view>
</template>
