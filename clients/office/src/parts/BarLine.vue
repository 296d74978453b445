<script setup lang="ts">
// Parts of a whole as a bar, one after the other. On a vote, 'half' (pale) took part and 'full' (dark) agreed.
export type Look = 'full' | 'half' | 'third' | 'grey' | 'dark' | 'bad' | 'wait'
const props = defineProps<{
  whole: number
  parts: { value: number; look?: Look }[]
  line?: number // per cent of the whole
  lineWords?: string
  size?: 'thin' | 'thick'
}>()
const widthOf = (value: number) => (props.whole ? Math.min(100, (100 * value) / props.whole) : 0) + '%'
</script>

<template>
  <div class="bar-line">
    <div class="g" :class="size">
      <i v-for="(part, i) in parts" :key="i" :class="part.look" :style="{ width: widthOf(part.value) }" />
    </div>
    <b v-if="line" :style="{ left: line + '%' }">
      <small v-if="lineWords">{{ lineWords }}</small>
    </b>
  </div>
</template>

<style scoped>
.bar-line {
  position: relative;
}
.thin {
  height: 6px;
}
.thick {
  height: 16px;
}
b {
  position: absolute;
  top: -4px;
  bottom: -4px;
  width: 2px;
  background: var(--ink);
}
b small {
  position: absolute;
  bottom: 100%;
  left: 50%;
  transform: translateX(-50%);
  font-size: 12px;
  font-weight: 400;
  color: var(--ink-2);
  white-space: nowrap;
}
</style>
