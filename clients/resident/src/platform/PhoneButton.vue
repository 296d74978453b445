<script setup lang="ts">
// The button behind which WeChat gives one's phone number, as a code that only the server can read.
// WeChat verifies the number at that moment: a number alone proves an owner, and may have changed hands.
// The tap also tells WeChat that one agrees to its privacy guide, so the screen needs a TermsPrompt.
import { ref } from 'vue'
import { describeError } from './errors'
// #ifdef H5
import { inWechatBrowser, standInPhone } from './login'
import { readStored, writeStored } from './store'
// #endif

defineProps<{ calm?: boolean; off?: boolean; label: string }>()
const emit = defineEmits<{ code: [string]; failed: [why: string, detail: string] }>()
defineOptions({ options: { virtualHost: true } })
// #ifdef MP-WEIXIN
const quotaSpent = 1400001
function given({ detail }: { detail: { code?: string; errMsg?: string; errno?: number } }) {
  const fail = (why: string) => emit('failed', why, describeError(detail))
  if (detail.code) emit('code', detail.code)
  else if (detail.errno !== quotaSpent && /deny|cancel/.test(detail.errMsg ?? '')) fail('您没有允许用手机号')
  else if (/privacy/.test(detail.errMsg ?? '') && detail.errno !== 112) fail('还没有同意微信的隐私提示')
  else fail('微信手机号现在用不了')
}
const outdated = !uni.canIUse('requirePrivacyAuthorize') // before base library 2.32.3 the button does nothing
// #endif
// #ifdef H5
const asks = ref(false)
const number = ref(readStored<string>('phone') ?? '')
async function allow() {
  asks.value = false
  writeStored('phone', number.value)
  await standInPhone(number.value).then(
    (code) => emit('code', code),
    (error) => emit('failed', '微信手机号现在用不了', describeError(error)),
  )
}
function deny() {
  asks.value = false
  emit('failed', '您没有允许用手机号', 'user deny')
}
// #endif
</script>
<template>
  <!-- #ifdef MP-WEIXIN -->
  <button
    :class="['do', calm ? 'calm' : '', off ? 'off' : '']"
    :open-type="off ? '' : 'getRealtimePhoneNumber|agreePrivacyAuthorization'"
    :phone-number-no-quota-toast="false"
    @getrealtimephonenumber="given"
    @click="outdated && emit('failed', '微信的版本太旧', 'version too low')"
  >
    {{ label }}
  </button>
  <!-- #endif -->
  <!-- #ifdef H5 -->
  <button v-if="!inWechatBrowser" :class="['do', calm ? 'calm' : '', off ? 'off' : '']" @click="asks = !off">{{ label }}</button>
  <view v-if="asks" class="panel" role="dialog" aria-modal="true" aria-label="获取您的手机号">
    <view class="paper">
      <view class="strong">微信（演示）：共缔申请获取您的手机号</view>
      <input
        v-model="number"
        class="input"
        aria-label="演示用的手机号"
        type="number"
        placeholder-class="hint"
        placeholder="演示用的手机号"
      />
      <view class="pair">
        <button class="do calm" @click="deny">拒绝</button>
        <button class="do" @click="allow">允许</button>
      </view>
    </view>
  </view>
  <!-- #endif -->
</template>
<style>
/* #ifdef H5 */
.panel { position: fixed; right: 0; bottom: 0; left: 0; z-index: 9; max-width: 480px; margin: 0 auto; background: rgba(0, 0, 0, 0.5); text-align: left; }
.panel .input { margin: 14px 0; }
/* #endif */
</style>
