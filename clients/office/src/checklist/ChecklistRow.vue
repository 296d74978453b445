<script setup lang="ts">
import { computed } from 'vue'
import BarLine from '../parts/BarLine.vue'
import BigFigure from '../parts/BigFigure.vue'
import LineIcon from '../parts/LineIcon.vue'
import { fullDayAndTime } from '../words'
import type { Line } from './checklist'
import LineAction from './LineAction.vue'

const props = defineProps<{ line: Line }>()
defineEmits<{ open: [form: string]; toggle: []; leave: [] }>()

const icon = computed(() => (props.line.done ? 'circle-check' : props.line.current ? 'circle-arrow-right' : 'circle'))
const tickedBy = computed(() => {
  const { ticked_by: staff, ticked_at: at } = props.line
  return staff && at ? `${staff.name}，${fullDayAndTime(at)}` : undefined
})
</script>

<template>
  <li :class="{ done: line.done, current: line.current }" :data-line="line.code">
    <button
      v-if="line.tickable"
      type="button"
      class="mark"
      role="checkbox"
      :aria-checked="line.done"
      :aria-label="line.title + '已办'"
      :title="line.done ? '取消打勾' : '已经办了，打勾'"
      @click="$emit('toggle')"
    >
      <LineIcon :name="icon" />
    </button>
    <span v-else class="mark" role="img" :aria-label="line.done ? '已办' : '未办'"><LineIcon :name="icon" /></span>
    <b>{{ line.title }}</b>
    <span v-if="line.progress" class="state">
      <BarLine class="bar" :whole="line.progress.total" :parts="[{ value: line.progress.done }]" />
      <BigFigure size="small" :value="line.progress.done" :whole="line.progress.total" :unit="line.progress.unit" />
      <span class="amber">{{ line.progress.lacking }}</span>
    </span>
    <span v-else class="state soft" :title="tickedBy">{{ line.detail }}</span>
    <LineAction
      v-if="line.button && line.link"
      :words="line.button"
      :link="line.link"
      :is-plain="line.done"
      @open="$emit('open', $event)"
      @leave="$emit('leave')"
    />
  </li>
</template>

<style scoped>
li {
  display: grid;
  grid-template-columns: 24px 96px minmax(0, 1fr) auto;
  gap: 4px 10px;
  align-items: center;
  min-height: 51px;
  padding: 7px 0;
}
li + li {
  border-top: 1px solid var(--line);
}
li > b {
  font-size: 15px;
}
.done > b {
  color: var(--ink-2);
  font-weight: 400;
}
.mark {
  display: flex;
  align-items: center;
  min-height: 24px;
  padding: 0;
  border: 0;
  background: none;
  color: var(--ink-2);
  font-size: 21px;
}
.done .mark,
.current .mark {
  color: var(--brand);
}
.state {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 2px 12px;
}
.bar {
  width: 150px;
}
@media screen and (max-width: 600px) {
  li {
    grid-template-columns: 24px minmax(0, 1fr) auto;
    grid-auto-flow: dense;
  }
  .state {
    grid-column: 2 / -1;
  }
}
</style>
