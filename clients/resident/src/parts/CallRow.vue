<script setup lang="ts">
// Whom to call: the whole row dials. A `brief` row has an icon in place of the number.
import { dial } from '../platform/media'
import LineIcon from './LineIcon.vue'

defineProps<{ name: string; number: string; brief?: boolean }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <button class="row still" @click="dial(number)">
    <LineIcon v-if="brief" name="phone" />
    <view>
      <view class="strong">{{ name }}</view>
      <view v-if="!brief" class="small">{{ number }}</view>
    </view>
    <view class="pill good dial">拨打</view>
  </button>
</template>
<style>
.dial {
  flex: none;
  font-size: var(--side);
}
</style>
