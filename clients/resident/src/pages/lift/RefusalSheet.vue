<script setup lang="ts">
// The sheet after 不接受，想再商量, with one optional line. Its last button goes back, since it lies over the one just tapped.
import LineIcon from '../../parts/LineIcon.vue'
import { noteTap } from '../../platform/taps'

const note = defineModel<string>({ required: true })
const emit = defineEmits<{ send: []; back: [] }>()
defineOptions({ options: { virtualHost: true } })

function leave(isSent: boolean): void {
  noteTap() // in WeChat this handler runs before the screen's
  if (isSent) emit('send')
  else emit('back')
}
</script>
<template>
  <view class="veil sheet">
    <view class="dialog" role="dialog" aria-modal="true" aria-label="社区会找您商量">
      <view class="dialog-words">
        <view class="sub">社区会找您商量</view>
        <view class="field">
          <view class="name">您想怎么改？</view>
          <input
            v-model="note"
            class="input"
            aria-label="您想怎么改"
            :maxlength="500"
            placeholder-class="hint"
            placeholder="可以不写"
          />
        </view>
        <view class="lead plain"><LineIcon name="eyeOff" />社区看得到，</view>
        <view>牵头人和邻居看不到</view>
      </view>
      <view class="dialog-buttons">
        <button class="do" @click="leave(true)">告诉社区：不接受</button>
        <button class="do calm" @click="leave(false)">返回</button>
      </view>
    </view>
  </view>
</template>
