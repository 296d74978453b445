<script setup lang="ts">
// The residents' number button. It has a screen of its own, because each use may cost money.
import Screen from '../../parts/Screen.vue'
import PhoneButton from '../../platform/PhoneButton.vue'
import TermsPrompt from '../../platform/TermsPrompt.vue'

defineProps<{ device: string }>()
const emit = defineEmits<{ back: []; code: [code: string]; failed: [detail: string] }>()
defineOptions({ options: { virtualHost: true } })
const fail = (_: string, detail: string): void => emit('failed', detail)
</script>
<template>
  <Screen title="手机自检" :who="device" inner @back="emit('back')">
    <view class="ask">试一次微信手机号</view>
    <view class="lead plain text">每成功一次，微信扣一次额度；免费额度用完后，向单位收费，标价0.04元。</view>
    <view class="lead text">微信可能要您填短信验证码。这次取到的号码不保存。</view>
    <TermsPrompt instead="这一项可以不测。" />
    <template #foot>
      <PhoneButton label="同意条款，用微信手机号" @code="emit('code', $event)" @failed="fail" />
    </template>
  </Screen>
</template>
