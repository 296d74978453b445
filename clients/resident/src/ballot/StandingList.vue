<script setup lang="ts">
// The count of each candidate or option, the elected first.
import type { StandingGroup } from './standings'

defineProps<{ groups: StandingGroup[] }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <view>
    <view v-for="(group, i) in groups" :key="i">
      <view v-if="group.heading" class="part">{{ group.heading }}</view>
      <view :class="['paper', 'list', group.heading ? 'first' : '']">
        <view v-for="row in group.rows" :key="row.name" class="row still candidate">
          <view class="sub">{{ row.name }}</view>
          <view :class="['standing', row.standing]">{{ row.word }}</view>
          <view class="small candidate-count">
            <view>{{ row.heads }}</view>
            <view>{{ row.area }}</view>
          </view>
        </view>
      </view>
    </view>
  </view>
</template>
