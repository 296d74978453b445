<script setup lang="ts">
import { computed } from 'vue'
import { CODES, fullDay } from '../words'
import { beginErrand, type NextStep, type WayOwner } from './errand'

// 下一步 with the page's one green button. The slot is for a grey button beside it.
const props = defineProps<{ step: NextStep; owner: WayOwner }>()

const terms = computed((): string => {
  const { waiting, due_on: dueOn, role, allowed, departments } = props.step
  if (waiting) return dueOn ? `等到${fullDay(dueOn)}。` : ''
  const due = dueOn ? `期限${fullDay(dueOn)}。` : ''
  if (departments) return `${due}由${departments.join('、')}办理，社区或街道也可以登记。`
  return due + (allowed && role === 'community' ? '由社区或街道办理。' : `由${CODES.role[role]}办理。`)
})
</script>

<template>
  <section class="card next-step" aria-label="下一步" :data-step="step.code">
    <div>
      <h2>下一步：{{ step.title }}</h2>
      <p class="soft">{{ step.detail }}{{ terms }}</p>
    </div>
    <slot />
    <RouterLink v-if="step.allowed" class="button go" :to="step.link" @click="beginErrand(owner, step)">
      {{ step.button }}
    </RouterLink>
    <span v-else class="tag wait">等待{{ CODES.role[step.role] }}办理</span>
  </section>
</template>

<style scoped>
.next-step {
  display: flex;
  align-items: center;
  gap: 8px;
  margin-bottom: 16px;
  border-color: var(--brand);
}
.next-step > div:first-child {
  flex: 1;
  min-width: 0;
}
.next-step h2 {
  font-size: 18px;
}
.next-step h2 + p {
  margin-top: 2px;
}
.go {
  padding: 9px 22px;
  font-size: 15px;
}
</style>
