<script setup lang="ts">
// A Lucide icon in the colour and size of the word beside it. It never stands alone, so screen readers skip it.
import { computed } from 'vue'
import { icons, type IconName } from './icons'

const props = defineProps<{ name: IconName }>()
const mask = computed(() => `url("data:image/svg+xml,${encodeURIComponent(icons[props.name])}")`)
</script>

<template>
  <span class="icon" aria-hidden="true" :style="{ '-webkit-mask-image': mask }" />
</template>

<style scoped>
.icon {
  display: inline-block;
  flex: none;
  width: 1.15em;
  height: 1.15em;
  vertical-align: -0.2em;
  background: currentColor;
  -webkit-mask-size: 100% 100%;
}
</style>
