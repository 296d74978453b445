<script setup lang="ts">
// The open dialogue, over its screen.
import { answerDialog, dialog } from '../platform/dialog'
import { noteTap } from '../platform/taps'

defineOptions({ options: { virtualHost: true } })

function answer(confirmed: boolean) {
  noteTap() // in WeChat this handler runs before the screen's
  answerDialog(confirmed)
}
</script>
<template>
  <view v-if="dialog" :class="['veil', dialog.isSheet ? 'sheet' : '']">
    <view class="dialog" role="alertdialog" aria-modal="true" :aria-label="dialog.title" aria-describedby="dialog-text">
      <view class="dialog-words" role="alert" tabindex="0">
        <view class="sub">{{ dialog.title }}</view>
        <view v-if="dialog.sum" class="dialog-sum">{{ dialog.sum }}</view>
        <view id="dialog-text" class="lead plain text">{{ dialog.content }}</view>
      </view>
      <view :class="['dialog-buttons', dialog.cancel && !dialog.isSheet ? 'pair' : '']">
        <button v-if="dialog.cancel && !dialog.isSheet" class="do calm" @click="answer(false)">
          {{ dialog.cancel }}
        </button>
        <button class="do" data-eventsync="true" @click="answer(true)">{{ dialog.confirm }}</button>
        <button v-if="dialog.isSheet" class="do calm" @click="answer(false)">{{ dialog.cancel }}</button>
      </view>
    </view>
  </view>
</template>
