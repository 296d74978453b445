<script setup lang="ts">
// Below a result: the ways to check one's ballots and the whole count.
import { computed } from 'vue'
import type { Schema } from '../api/call'
import { go } from '../platform/navigate'
import { homesOf } from '../words/motion'
import { listReceipts } from './stored'

const props = defineProps<{ motion: Schema['ResidentMotionBody'] }>()
defineOptions({ options: { virtualHost: true } })

// A stored receipt has its row also when the server no longer knows the ballot.
const voters = computed(() => {
  const cast = props.motion.my_ballots.filter((ballot) => ballot.receipt)
  const ids = [...listReceipts(props.motion.id), ...cast].map((ballot) => ballot.voter_id)
  return ids.filter((id, at) => ids.indexOf(id) === at)
})
const isOwner = computed(() => props.motion.my_ballots.some((ballot) => ballot.as === 'owner'))

function noteOf(voter: string): string {
  const ballot = props.motion.my_ballots.find((b) => b.voter_id === voter)
  return ballot && voters.value.length > 1 ? homesOf(ballot) : '看看它在不在结果里'
}
</script>
<template>
  <view v-if="voters.length || isOwner" class="paper list">
    <button v-for="voter in voters" :key="voter" class="row" @click="go('motion/receipt', { id: motion.id, voter })">
      <view>
        <view class="strong">核对我的票</view>
        <view class="small">{{ noteOf(voter) }}</view>
      </view>
    </button>
    <button v-if="isOwner" class="row" @click="go('motion/evidence', { id: motion.id })">
      <view>
        <view class="strong">想重新数一遍票</view>
        <view class="small">向街道要核验材料</view>
      </view>
    </button>
  </view>
</template>
