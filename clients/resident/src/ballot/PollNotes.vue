<script setup lang="ts">
// What a poll is about, and that answering costs nothing.
import { computed } from 'vue'
import LineIcon from '../parts/LineIcon.vue'
import type { Motion, PublicMotion } from '../words/motion'
import { COSTS_NOTHING, listPollNotes } from '../../../shared/poll'

const props = defineProps<{ vote: Motion | PublicMotion }>()
const notes = computed(() => listPollNotes(props.vote))
</script>
<template>
  <view v-if="vote.summary" class="lead plain text">{{ vote.summary }}</view>
  <view class="paper poll-notes">
    <view class="poll-note">
      <view class="good"><LineIcon name="circleHelp" /></view>
      <view>
        {{ notes[0] }}<text class="strong">{{ COSTS_NOTHING }}</text
        >。
      </view>
    </view>
    <view class="poll-note">
      <view class="good"><LineIcon name="fileText" /></view>
      <view class="text">{{ notes[1] }}</view>
    </view>
  </view>
</template>
<style>
.paper.poll-notes {
  margin-top: 10px;
  padding: 8px 12px;
}
.poll-note {
  display: flex;
  margin: 4px 0;
  line-height: 1.4;
}
</style>
