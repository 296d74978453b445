<script setup lang="ts">
// The questions of an assembly, in their order.
import { shortTitle } from '../words/plain'
import { listQuestions, sayRule, type Vote } from './marks'

defineProps<{ vote: Vote }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <view class="paper">
    <view v-for="(q, i) in listQuestions(vote)" :key="q.id" class="agenda-item">
      <view class="agenda-number">{{ i + 1 }}</view>
      <view>
        <view class="strong">{{ shortTitle(q.title) }}</view>
        <view class="small">{{ sayRule(q) }}</view>
      </view>
    </view>
  </view>
</template>
