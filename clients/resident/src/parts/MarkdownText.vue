<script setup lang="ts">
// The office's text as paragraphs that fit a phone.
import { computed } from 'vue'
import { paragraphsOf } from '../words/markdown'

const props = defineProps<{ text: string }>()
const paragraphs = computed(() => paragraphsOf(props.text))
</script>
<template>
  <view>
    <view v-for="(p, i) in paragraphs" :key="i" :class="['text', 'lead', 'plain', p.head ? 'strong' : '']">
      <text>{{ p.words }}</text>
    </view>
  </view>
</template>
