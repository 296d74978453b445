<script setup lang="ts">
// One answer of several. One that `leads` on at once is a plain button to a screen reader.
defineProps<{ label: string; note?: string; on?: boolean; many?: boolean; mark?: string; leads?: boolean }>()
defineEmits<{ choose: [] }>()
defineOptions({ options: { virtualHost: true } })
</script>
<template>
  <button
    :class="['choice', on ? 'on' : '', many ? 'many' : '']"
    :role="leads ? 'button' : many ? 'checkbox' : 'radio'"
    :aria-checked="leads ? undefined : !!on"
    @click="$emit('choose')"
  >
    <view class="ring" :aria-hidden="!mark || mark === '✓'">{{ many && on ? mark || '✓' : '' }}</view>
    <view>
      {{ label }}
      <slot />
      <view v-if="note" class="small">{{ note }}</view>
    </view>
  </button>
</template>
