<script setup lang="ts">
import LineIcon from '../parts/LineIcon.vue'
import { daysLeft } from '../words'

// The stages of an estate or a lift. now: the index of the present one, -1 before the first, their number after the
// last. since: the day on which it began. notes: a few words under a stage, by its index.
// lacking: the indexes of the stages that still lack something. held: the index of one that cannot begin yet.
// opened: makes the stages buttons; the index of the one whose details are shown, or -1.
const props = defineProps<{
  stages: string[]
  now: number
  lacking: number[]
  since?: string | null
  held?: number
  notes?: Record<number, string>
  opened?: number
}>()
defineEmits<{ open: [index: number] }>()

const isLacking = (index: number): boolean => index < props.now && props.lacking.includes(index)

function describe(index: number): string {
  const days = index === props.now && props.since ? -daysLeft(props.since) : 0
  const parts = [isLacking(index) && '待补', props.notes?.[index], days > 0 && `已 ${days} 天`]
  return parts.filter(Boolean).join(' · ')
}
</script>

<template>
  <ol class="ladder" aria-label="阶段">
    <li
      v-for="(words, i) in stages"
      :key="words"
      :class="{ done: i < now, now: i === now, lacking: isLacking(i) || i === held }"
      :aria-current="i === now ? 'step' : undefined"
    >
      <component
        :is="opened === undefined ? 'span' : 'button'"
        class="stage"
        :aria-expanded="opened === undefined ? undefined : i === opened"
        v-on="opened === undefined ? {} : { click: () => $emit('open', i) }"
      >
        <span v-if="i < now && !isLacking(i)" class="rung" role="img" aria-label="已办完"
          ><LineIcon name="check"
        /></span>
        <span v-else-if="i === held" class="rung"><LineIcon name="lock" /></span>
        <span v-else class="rung" :data-number="i + 1" aria-hidden="true" />
        <span>
          {{ words }} <small v-if="describe(i)">{{ describe(i) }}</small>
        </span>
      </component>
    </li>
  </ol>
</template>

<style scoped>
.ladder {
  display: flex;
  flex-wrap: wrap;
  row-gap: 8px;
  margin: 0 0 12px;
  padding: 0;
  list-style: none;
}
li {
  display: flex;
  flex: auto;
  align-items: center;
  gap: 8px;
  color: var(--ink-2);
  font-size: 15px;
  line-height: 1.3;
}
li:last-child {
  flex: none;
}
li:not(:last-child)::after {
  content: '';
  flex: 1;
  height: 2px;
  margin: 0 12px 0 4px;
  background: var(--none);
}
.stage {
  display: flex;
  align-items: center;
  gap: inherit;
  padding: 0;
  border: 0;
  background: none;
  color: inherit;
  font: inherit;
  text-align: left;
  white-space: normal;
}
[aria-expanded='true'] {
  font-weight: 600;
}
[aria-expanded='true'] .rung {
  box-shadow: 0 0 0 2px var(--ink-3);
}
small {
  display: block;
  color: var(--ink-2);
  font-size: 13px;
  font-weight: 400;
}
.rung {
  display: grid;
  flex: none;
  place-items: center;
  width: 30px;
  height: 30px;
  border: 1.5px solid var(--none);
  border-radius: 50%;
  background: var(--surface);
}
.rung[data-number]::before {
  content: attr(data-number);
}
.done {
  color: var(--ink);
}
.ladder .done::after {
  background: var(--brand);
}
.done .rung {
  border-color: currentColor;
  color: var(--brand);
}
.lacking .rung,
.lacking small {
  color: var(--wait);
}
.now {
  color: var(--brand-deep);
  font-size: 17px;
  font-weight: 600;
}
.now .rung {
  margin-right: 4px;
  border: 0;
  background: var(--brand);
  color: #fff;
  box-shadow: 0 0 0 4px #c5dbda;
}
@media screen and (max-width: 600px) {
  li {
    flex: none;
    gap: 6px;
    margin-right: 12px;
  }
  li:not(:last-child)::after {
    content: none;
  }
}
</style>
