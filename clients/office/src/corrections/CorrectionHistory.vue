<script setup lang="ts">
import type { Schema } from '../api/client'
import { fullDayAndTime } from '../words'

defineProps<{ history: Schema['StaffCorrectableRecord']['history'] }>()
</script>

<template>
  <section v-if="history.length" class="history" tabindex="0" aria-label="更正记录">
    <b>更正记录</b>
    <div v-for="(entry, i) in history" :key="i">
      <p class="soft">{{ fullDayAndTime(entry.at) }}，{{ entry.staff?.name }}：{{ entry.reason }}</p>
      <p v-for="c in entry.changes" :key="c.field">
        {{ c.label }}：{{ c.before || '（空）' }} → {{ c.after || '（空）' }}
      </p>
    </div>
  </section>
</template>

<style scoped>
.history {
  max-height: 140px;
  overflow-y: auto;
  overflow-wrap: anywhere;
}
</style>
