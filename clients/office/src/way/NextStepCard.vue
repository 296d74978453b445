<script setup lang="ts">
import { computed } from 'vue'
import OutsideButton from '../outside/OutsideButton.vue'
import LineIcon from '../parts/LineIcon.vue'
import { CODES, fullDay } from '../words'
import { beginErrand, type NextStep, type WayOwner } from './errand'

// 下一步 as a strip, with the page's one green button. The slot is for grey buttons.
const props = defineProps<{ step: NextStep; owner: WayOwner }>()
const emit = defineEmits<{ changed: []; pressed: [] }>()

// While residents vote, the office may still have a line of the checklist to do.
const isWaiting = computed((): boolean => props.step.waiting && !props.step.checklist?.some((line) => line.current))

// Any colleague in the community or the street can check an entry.
const isCheck = computed((): boolean => props.step.code.startsWith('check_') && props.step.role === 'community')

const terms = computed((): string => {
  const { due_on: dueOn, role, allowed, departments } = props.step
  if (isWaiting.value) return dueOn ? `等到${fullDay(dueOn)}。` : ''
  const due = dueOn ? `期限${fullDay(dueOn)}。` : ''
  if (departments) return `${due}由${departments.join('、')}办理，社区或街道也可以登记。`
  const isForBoth = role === 'community' && (allowed || isCheck.value)
  return due + (isForBoth ? '由社区或街道办理。' : `由${CODES.role[role]}办理。`)
})

function begin(): void {
  beginErrand(props.owner, props.step)
  emit('pressed')
}
</script>

<template>
  <section class="card one-line next-step" aria-label="下一步" :data-step="step.code">
    <h2><LineIcon :name="isWaiting ? 'hourglass' : 'list-todo'" />下一步：{{ step.title }}</h2>
    <p class="soft">{{ step.detail }}{{ terms }}</p>
    <slot />
    <OutsideButton
      v-if="step.outside && step.allowed"
      :owner="owner"
      :kind="step.outside"
      :words="step.outside === 'manager' ? '选聘物业已在线下办过' : undefined"
      @done="$emit('changed')"
    />
    <RouterLink v-if="step.allowed" class="button go" :to="step.link" @click="begin">
      {{ step.button }}<LineIcon name="arrow-right" />
    </RouterLink>
    <span v-else class="tag wait">{{ isCheck ? '等待复核' : `等待${CODES.role[step.role]}办理` }}</span>
  </section>
</template>
