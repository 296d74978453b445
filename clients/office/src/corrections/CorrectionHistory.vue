<script setup lang="ts">
import type { Schema } from '../api/client'
import FileLinks from '../parts/FileLinks.vue'
import { fullDayAndTime } from '../words'

defineProps<{
  history: Schema['StaffCorrectableRecord']['history']
  pathOf: (file: string) => string
  tall?: boolean
}>()
</script>

<template>
  <section v-if="history.length" class="history" :class="{ tall }" tabindex="0" aria-label="更正记录">
    <b>更正记录</b>
    <div v-for="(entry, i) in history" :key="i">
      <p class="soft">{{ fullDayAndTime(entry.at) }}，{{ entry.staff?.name }}：{{ entry.reason }}</p>
      <b v-if="entry.withdrawn">已撤销：{{ entry.withdrawn }}</b>
      <p v-else-if="entry.deleted" class="soft">（所更正的记录后来已撤销）</p>
      <p v-for="c in entry.changes" :key="c.field">
        {{ c.label }}：{{ entry.withdrawn ? c.before : `${c.before || '（空）'} → ${c.after || '（空）'}` }}
        <FileLinks :paths="(c.removed_file_ids ?? []).map(pathOf)" words="查看撤下的" />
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
.tall {
  max-height: 60vh;
}
.history > div {
  margin-top: 6px;
}
</style>
