<script setup lang="ts">
import { computed, ref } from 'vue'

// The homes of an open matter or a warning. Of many, only the first are shown until all are asked for.
const props = defineProps<{ homes: string[]; unit: string }>()
const FEW = 6
const showsAll = ref(false)
const isFolded = computed(() => props.homes.length > FEW && !showsAll.value)
</script>

<template>
  <span v-if="isFolded">
    {{ homes.slice(0, FEW).join('、') }}等 {{ homes.length }} {{ unit }}
    <button type="button" class="link" @click="showsAll = true">显示全部</button>
  </span>
  <span v-else-if="homes.length">{{ homes.join('、') }}</span>
</template>

<style scoped>
.link {
  text-decoration: underline;
}
</style>
