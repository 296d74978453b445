<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { fullDayAndTime } from '../words'

// After the deadline: the next step for papers that the seal would leave out.
const props = defineProps<{ motion: Schema['StaffMotionBody'] }>()
const step = computed(() => {
  const { waiting, status, hold, allowed } = props.motion
  if (!waiting || status !== 'counting' || hold || !allowed.includes('check_paper')) return undefined
  const { box_unopened, papers_unlogged, papers_unentered, papers } = waiting
  return [
    { due: box_unopened, words: '票箱尚未开箱登记', page: 'papers', action: '开箱计票' },
    { due: papers_unlogged, words: `${papers_unlogged} 张纸质票缺少收票登记`, page: 'receipts', action: '补办登记' },
    { due: papers_unentered, words: `${papers_unentered} 张纸质票尚未录入`, page: 'papers', action: '继续录入' },
    { due: papers, words: `${papers} 张纸质票尚未核对`, page: 'checks', action: '开始核对' },
  ].find((row) => row.due)
})
</script>

<template>
  <p v-if="step" class="now-do">
    <b>{{ step.words }}</b>
    <span>{{ fullDayAndTime(motion.count_until) }} 自动封存，届时未办完的票不计入结果。</span>
    <RouterLink class="button" :to="`/motions/${motion.id}/${step.page}`">{{ step.action }}</RouterLink>
  </p>
</template>
