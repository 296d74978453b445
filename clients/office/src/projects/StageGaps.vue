<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { fullDay } from '../words'
import { findAsked, FORMS, NEEDS } from './needs'

// What the stages of one gate lack, each with the way to supply it, and why the county let them pass.
const props = defineProps<{ step: Schema['StaffStepBody']; name: string; allowed: string[] }>()
defineEmits<{ ask: [code: string] }>()

const gaps = computed(() =>
  [...props.step.missing, ...(props.step.optional ?? [])]
    .filter((gap) => gap.code !== 'step_before')
    .map((gap) => {
      const link = props.step.links[gap.code]!
      const asked = findAsked(link)
      const mayFollow = gap.code !== 'problems' && props.allowed.includes(NEEDS[FORMS[asked] ?? 'terms'])
      return { ...gap, link, asked, mayFollow, isOptional: !!props.step.optional?.includes(gap) }
    }),
)
const hasLostConsent = computed((): boolean => {
  const { status, missing, lacked } = props.step
  const isLost = (code: string) => ['willingness', 'scheme'].includes(code) && !lacked?.some((gap) => gap.code === code)
  return status === 'done' && missing.some((gap) => isLost(gap.code))
})
</script>

<template>
  <div class="stage">
    <b>{{ name }}</b>
    <div>
      <p v-if="step.pass_reason">{{ fullDay(step.done_at!) }}县里同意先行：“{{ step.pass_reason }}”</p>
      <p v-if="hasLostConsent" class="late">确认时依据的结果已不再有效，请核查</p>
      <p v-else-if="step.status === 'done' && gaps.some((gap) => !gap.isOptional)" class="soft">已经确认，至今还欠：</p>
      <ul>
        <li v-for="gap in gaps" :key="gap.code">
          <span>{{ gap.message }}</span>
          <span v-if="gap.isOptional" class="soft">（选填）</span>
          <template v-if="gap.mayFollow">
            <button v-if="gap.asked" class="link" :aria-label="'填写：' + gap.message" @click="$emit('ask', gap.asked)">
              填写
            </button>
            <RouterLink v-else :to="gap.link" :aria-label="'去办理：' + gap.message">去办理</RouterLink>
          </template>
        </li>
      </ul>
    </div>
  </div>
</template>

<style scoped>
.stage {
  display: grid;
  grid-template-columns: 96px minmax(0, 1fr);
  gap: 12px;
  padding: 8px 0;
  border-top: 1px solid var(--line);
}
ul {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(280px, 100%), 1fr));
  gap: 4px 32px;
  margin: 0;
  padding: 0;
  list-style: none;
}
li a,
li button {
  margin-left: 8px;
  white-space: nowrap;
  text-decoration: underline;
}
</style>
