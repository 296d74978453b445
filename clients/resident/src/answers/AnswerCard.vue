<script setup lang="ts">
// The home screen's top card for an answer that the community checks afterwards.
import CallRow from '../parts/CallRow.vue'
import LineIcon from '../parts/LineIcon.vue'
import { go } from '../platform/navigate'
import { openMatter, sayState, type OwnMatter } from './matters'

defineProps<{ own: OwnMatter }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <view class="paper first top-card">
    <view class="topic clipped">
      <LineIcon :name="own.matter.motion_id ? 'vote' : 'clipboardList'" />{{ own.matter.title }}
    </view>
    <view :class="['headline', own.matter.state === 'accepted' ? 'good' : '']">{{ sayState(own.matter).head }}</view>
    <view class="lead plain">{{ sayState(own.matter).line }}</view>
    <view v-if="own.matter.state === 'not_counted' && own.request.telephone">
      <CallRow name="社区电话" :number="own.request.telephone" />
    </view>
    <button v-if="own.matter.state === 'waiting'" class="do calm" @click="openMatter(own, go)">看我的回答</button>
    <button v-if="own.matter.state === 'not_counted'" class="more" @click="go('me/move', { id: own.request.id })">
      不是这一户，去掉 ›
    </button>
  </view>
</template>
