<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'

const props = defineProps<{ motion: Schema['StaffMotionBody'] }>()
const callable = computed(() => ['scheduled', 'open'].includes(props.motion.status))
</script>

<template>
  <section class="card">
    <h2>电话提醒</h2>
    <p class="soft">{{ callable ? '逐个显示未参与业主的号码，按一个键登记结果。' : '现在不能投票，不再显示号码。' }}</p>
    <RouterLink class="button" :to="`/motions/${motion.id}/calls`">{{ callable ? '打电话' : '通话记录' }}</RouterLink>
  </section>
</template>

<style scoped>
.button {
  display: inline-block;
  margin-top: 10px;
}
</style>
