<script setup lang="ts">
// An icon in the colour and size of the word beside it. A mini-program draws no inline SVG, so it is a mask.
import { computed } from 'vue'
import { icons, type IconName } from './icons'

const props = defineProps<{ name: IconName }>()
defineOptions({ options: { virtualHost: true } })
const mask = computed(() => `-webkit-mask-image: url(data:image/svg+xml,${encodeURIComponent(icons[props.name])})`)
</script>
<template>
  <view class="icon" aria-hidden="true" :style="mask" />
</template>
