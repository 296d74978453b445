<script setup lang="ts">
// The last six of an ID number. WeChat has a keypad with X (`idcard`); a browser has none, so the page draws it.
// #ifdef H5
import { nextTick, ref } from 'vue'
import { shieldFromSecondTap } from './taps'
// #endif

const props = defineProps<{ digits: string }>()
const emit = defineEmits<{ typed: [digits: string] }>()
defineOptions({ options: { virtualHost: true } })

const LENGTH = 6
const set = (digits: string) => emit('typed', digits.toUpperCase().slice(0, LENGTH))
const onInput = (event: unknown) => set((event as { detail: { value: string } }).detail.value)

// #ifdef H5
const KEYS = '123456789X0'.split('')
const BUTTON_ROOM = 110 // px, for the foot's fixed button
const isOpen = ref(false)

async function openKeypad() {
  isOpen.value = true
  shieldFromSecondTap() // a key comes up under the finger
  await nextTick()
  const bar = document.querySelector('.bar')?.getBoundingClientRect().bottom ?? 0
  const { top, bottom } = document.querySelector('.six-digits')!.getBoundingClientRect()
  scrollBy(0, Math.max(top - Math.max(bar, 0) - 4, bottom + BUTTON_ROOM - innerHeight))
}
// #endif
</script>
<template>
  <view class="field six-digits">
    <view class="name">身份证最后6位 <text class="small">选填</text></view>
    <!-- #ifdef MP-WEIXIN -->
    <input
      :value="props.digits"
      class="input digits"
      aria-label="身份证最后6位"
      type="idcard"
      :maxlength="LENGTH"
      @input="onInput"
    />
    <!-- #endif -->
    <!-- #ifdef H5 -->
    <input
      :value="digits"
      class="input digits"
      aria-label="身份证最后6位"
      inputmode="none"
      :maxlength="LENGTH"
      @input="onInput"
      @click="openKeypad"
    />
    <view v-if="isOpen" class="keypad" role="group" aria-label="数字键盘">
      <button v-for="key in KEYS" :key="key" class="tile" @click="set(digits + key)">{{ key }}</button>
      <button class="tile" @click="set(digits.slice(0, -1))">删除</button>
    </view>
    <!-- #endif -->
  </view>
</template>
<style>
.digits {
  letter-spacing: 12px;
}
/* #ifdef H5 */
.keypad {
  display: grid;
  grid-template-columns: repeat(3, 1fr);
  gap: 4px;
  margin-top: 6px;
}
.field .keypad .tile {
  min-height: 60px;
  padding: 0;
  touch-action: manipulation; /* the same digit twice must not zoom */
}
/* #endif */
</style>
