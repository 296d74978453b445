<script setup lang="ts">
// One row of a list; it leads on unless it is `still`.
import type { IconName } from './icons'
import LineIcon from './LineIcon.vue'

defineProps<{ head: string; line?: string; still?: boolean; icon?: IconName }>()
defineEmits<{ open: [] }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <view v-if="still" class="row still">
    <view>
      <view class="strong">{{ head }}</view>
      <view v-if="line" class="small">{{ line }}</view>
    </view>
  </view>
  <button v-else class="row" @click="$emit('open')">
    <LineIcon v-if="icon" :name="icon" />
    <view>
      <view class="strong">{{ head }}</view>
      <view v-if="line" class="small">{{ line }}</view>
    </view>
  </button>
</template>
