<script setup lang="ts">
// In a demo one may take a sample owner's phone. `first` is the green button. The mini-program has nothing here.
// #ifdef H5
import { demoOwners, loadDemoOwners } from './demo'
import { becomePerson, standInPerson } from './login'

function switchOwner() {
  const { trial, resident, lift_owners: liftOwners } = demoOwners.value!
  const owners = [resident.openid, ...liftOwners, trial.openid]
  becomePerson(owners[(owners.indexOf(standInPerson()) + 1) % owners.length])
}
loadDemoOwners()
// #endif
defineProps<{ first?: boolean }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <!-- #ifdef H5 -->
  <button v-if="demoOwners && first" class="do" @click="becomePerson(demoOwners.trial.openid)">试一试：当一回业主</button>
  <view v-else-if="demoOwners" class="paper list">
    <button class="row" @click="switchOwner">
      <view>
        <view class="strong">换一位示例业主</view>
        <view class="small">只在演示里有</view>
      </view>
    </button>
  </view>
  <!-- #endif -->
</template>
