<script setup lang="ts">
// Offers an owner 有意见 on each lift plan of a ballot, whatever the ballot says.
import { computed } from 'vue'
import ListRow from '../parts/ListRow.vue'
import { go } from '../platform/navigate'
import type { Motion } from '../words/motion'

const props = defineProps<{ ballot: Motion['my_ballots'][number] }>()
defineOptions({ options: { virtualHost: true } })

const lifts = computed(() => (props.ballot.as === 'owner' && props.ballot.lift_plans) || [])
// Of several homes, the server picks the one in the lift's stairwell.
const home = computed(() => (props.ballot.properties.length === 1 ? props.ballot.properties[0].id : undefined))
</script>
<template>
  <view v-if="lifts.length" class="paper list">
    <ListRow
      v-for="(lift, i) in lifts"
      :key="i"
      :head="lifts.length > 1 ? `对“${lift.title}”有意见？` : '对装电梯有意见？'"
      line="不管怎么投，都可以跟社区说"
      @open="go('lift/object', { id: lift.plan_id, home })"
    />
  </view>
</template>
