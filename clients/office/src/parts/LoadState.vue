<script setup lang="ts">
import { onScopeDispose, ref, watch } from 'vue'
import type { Refusal } from '../api/refusal'

// What stands where an answer is not there (yet): on its way, not reached, not
// found. With an answer it shows the slot, and keeps showing the old one.
const props = defineProps<{ data: unknown; failed?: Refusal; thing?: string }>()
defineEmits<{ again: [] }>()

const slow = ref(false) // grey lines only after 300 ms, so that quick answers do not flicker
const timer = window.setTimeout(() => (slow.value = true), 300)
watch(() => props.data, () => clearTimeout(timer), { once: true })
onScopeDispose(() => clearTimeout(timer))
</script>

<template>
  <div v-if="failed && (failed.status === 404 || failed.status === 403)" class="empty">
    <p>没有找到{{ thing ?? '这一项' }}，或者它不归您办理。</p>
    <p class="soft">请核对编号，或者问一问街道。</p>
  </div>
  <div v-else-if="failed" class="empty" role="alert">
    <p>{{ failed.status ? failed.message : '网络连接失败，数据未更新。' }}</p>
    <p class="soft">您填写的内容还在，不会丢。</p>
    <p><button @click="$emit('again')">再试一次</button></p>
  </div>
  <div v-else-if="data === undefined" class="empty wait" role="status" aria-label="正在加载">
    <template v-if="slow"><i style="width: 62%" /><i style="width: 84%" /><i style="width: 71%" /><i style="width: 40%" /></template>
  </div>
  <slot v-if="data !== undefined" />
</template>
