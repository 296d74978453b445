<script setup lang="ts">
// What a ballot says to each question.
import { computed } from 'vue'
import { listMarkLines, listMarks, type Marked, type Vote } from './marks'

const props = defineProps<{ vote: Vote; ballot: Marked }>()
defineOptions({ options: { virtualHost: true } })
const lines = computed(() => listMarkLines(props.vote, listMarks(props.vote, props.ballot)))
</script>
<template>
  <view class="paper list">
    <view v-for="line in lines" :key="line.name" class="row still">
      <view>
        <view class="small">{{ line.name }}</view>
        <view class="strong">{{ line.value }}</view>
      </view>
    </view>
  </view>
</template>
