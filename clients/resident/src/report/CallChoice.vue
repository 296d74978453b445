<script setup lang="ts">
// Whether the office may call about the report. It asks for a number where the account has none.
import { computed, nextTick } from 'vue'
import ChoiceButton from '../parts/Choice.vue'
import { scrollPage } from '../platform/screen'
import { isSecondTap, shieldFromSecondTap } from '../platform/taps'
import { report } from '../use/report'
import { sayWhoCalls } from '../words/readers'
import { readTelephone } from './telephone'

const props = defineProps<{ known?: string }>() // the account's number, masked
defineOptions({ options: { virtualHost: true } })
const note = computed(() => (report.callable ? `${sayWhoCalls(report)}能看到${props.known || '您的电话'}` : ''))

async function toggle() {
  if (isSecondTap('callable')) return
  report.callable = !report.callable
  if (!report.callable || props.known) return
  shieldFromSecondTap()
  await nextTick()
  scrollPage(340) // the field opens behind the foot; this is about the height of what stands above the choice
}
</script>
<template>
  <view class="call-choice">
    <ChoiceButton label="可以给我打电话" :note="note" many :on="report.callable" @choose="toggle" />
    <view v-if="report.callable && !known" class="field">
      <view class="name">您的电话</view>
      <input
        v-model="report.phone"
        class="input"
        aria-label="您的电话"
        type="number"
        :maxlength="20"
        :focus="!report.phone"
      />
      <view v-if="report.phone && !readTelephone(report.phone)" class="small" role="status"
        >号码还不对，请再看一看</view
      >
    </view>
  </view>
</template>
