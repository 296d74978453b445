<script setup lang="ts">
// Below a result: one row that unfolds into the ways to check one's ballots and the whole count.
import { computed, ref } from 'vue'
import type { Schema } from '../api/call'
import ListRow from '../parts/ListRow.vue'
import { go } from '../platform/navigate'
import { shieldFromSecondTap } from '../platform/taps'
import { receiptNumber } from '../words/amounts'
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
const unfolded = ref(false)

function unfold(): void {
  shieldFromSecondTap() // another row comes up under the finger
  unfolded.value = true
}

function noteOf(voter: string): string {
  const ballot = props.motion.my_ballots.find((b) => b.voter_id === voter)
  const note = ballot?.receipt ? '回执号 ' + receiptNumber(ballot.receipt.digest) : '看看它在不在结果里'
  return ballot && voters.value.length > 1 ? `${homesOf(ballot)}，${note}` : note
}
</script>
<template>
  <view v-if="isOwner && !unfolded" class="paper list">
    <ListRow head="查查票数对不对" icon="fileSearch" @open="unfold" />
  </view>
  <view v-else-if="isOwner || voters.length" class="paper list" role="status">
    <ListRow
      v-for="voter in voters"
      :key="voter"
      head="核对我的票"
      :line="noteOf(voter)"
      @open="go('motion/receipt', { id: motion.id, voter })"
    />
    <ListRow
      v-if="isOwner && motion.door_list"
      head="哪些家交了票"
      line="看看您家写得对不对"
      @open="go('motion/doors', { id: motion.id })"
    />
    <ListRow
      v-if="isOwner"
      head="想重新数一遍票"
      line="向街道要数票的材料"
      @open="go('motion/evidence', { id: motion.id })"
    />
    <ListRow
      v-if="isOwner"
      :head="'名册指纹 ' + motion.roll.sm3.slice(0, 8)"
      line="和墙上公示的开头一样，名册就没改过"
      still
    />
  </view>
</template>
