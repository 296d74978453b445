<script setup lang="ts">
// How the housing fund (公积金) is drawn for a lift. The fund's centre decides, so no sum is named.
import ListRow from '../parts/ListRow.vue'
import Screen from '../parts/Screen.vue'
import { go } from '../platform/navigate'

defineProps<{ who: string; certifiedPledge?: string }>()
const emit = defineEmits<{ close: [] }>()
defineOptions({ options: { virtualHost: true } })

const HEAD = '先问公积金中心能不能取'
const STEPS = [
  { head: '能取的话，一般先自己把钱交上。', line: '' },
  { head: '房主带上出资证明，向公积金中心申请。', line: '证明要先找社区盖章' },
  { head: '能不能取、能取多少，由中心定。', line: '' },
]
const aloud = [HEAD, ...STEPS.flatMap((step) => [step.head, step.line])]
</script>
<template>
  <Screen title="用公积金" :who="who" :aloud="aloud" inner @back="emit('close')">
    <view class="ask">{{ HEAD }}</view>
    <view class="paper">
      <view v-for="(step, i) in STEPS" :key="step.head" class="agenda-item">
        <view class="agenda-number">{{ i + 1 }}</view>
        <view>
          <view class="strong">{{ step.head }}</view>
          <view v-if="step.line" class="small">{{ step.line }}</view>
        </view>
      </view>
    </view>
    <view v-if="certifiedPledge" class="paper list">
      <ListRow icon="fileText" head="看出资证明" @open="go('text/paper', { pledge: certifiedPledge })" />
    </view>
    <template #foot><button class="do" @click="emit('close')">知道了</button></template>
  </Screen>
</template>
