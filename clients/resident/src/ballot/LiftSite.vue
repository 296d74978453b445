<script setup lang="ts">
// Where a lift will stand, how large it is, and its drawings.
import { computed } from 'vue'
import FileGallery from '../parts/FileGallery.vue'
import { listSiteFacts, type Site } from './lifts'

const props = defineProps<{ planId: string; site?: Site; drawings?: string[] | null; name?: string }>()
defineOptions({ options: { virtualHost: true } })

const facts = computed(() => listSiteFacts(props.site))
const files = computed(() =>
  (props.drawings ?? []).map((id, i, all) => ({
    path: `/api/v1/lift-plans/${props.planId}/drawings/${id}`,
    caption: all.length > 1 ? `第${i + 1}张图纸，共${all.length}张` : '电梯的图纸',
  })),
)
</script>
<template>
  <view v-if="facts.length || files.length" class="paper lift-site">
    <view v-if="name" class="strong">{{ name }}</view>
    <view v-for="fact in facts" :key="fact" class="text">{{ fact }}</view>
    <FileGallery :files="files" />
  </view>
</template>
