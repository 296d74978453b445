<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import FileLinks from '../parts/FileLinks.vue'
import { fullDayAndTime } from '../words'
import { formatTimes } from './kinds'
import NoticeText from './NoticeText.vue'

// A notice's corrections, the latest first, each with the version that it replaced.
const props = defineProps<{ notice: Schema['StaffOfficeNotice'] }>()
const corrections = computed(() => {
  const { versions } = props.notice
  return versions
    .slice(1)
    .map((after, i) => ({ after, before: versions[i]! }))
    .reverse()
})
const linkTo = (file: string): string => `/api/v1/staff/notices/${props.notice.id}/files/${file}`
</script>

<template>
  <section v-if="corrections.length" class="card" aria-label="更正记录">
    <h2>更正记录</h2>
    <details v-for="{ before, after } in corrections" :key="after.version">
      <summary>
        {{ fullDayAndTime(after.published_at) }} 更正：{{ after.reason }}
        <span v-if="before.from && formatTimes(before) !== formatTimes(after)" class="soft">
          （原定{{ formatTimes(before) }}）
        </span>
      </summary>
      <p class="soft">更正前，{{ fullDayAndTime(before.published_at) }} 发布的：</p>
      <p>
        <b>{{ before.title }}</b> {{ before.reference }} {{ formatTimes(before) }}
      </p>
      <NoticeText :html="before.html" />
      <FileLinks :paths="before.file_ids.map(linkTo)" words="附件" />
    </details>
  </section>
</template>

<style scoped>
summary {
  padding: 4px 0;
}
</style>
