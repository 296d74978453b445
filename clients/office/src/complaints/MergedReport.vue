<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import CaseHistory from './CaseHistory.vue'
import OutwardNote from './OutwardNote.vue'
import ReporterHomes from './ReporterHomes.vue'
import ReportFiles from './ReportFiles.vue'

// What the reporter of a merged case said, on the page of the case that is handled for both.
const props = defineProps<{ report: Schema['StaffMergedReport'] }>()
defineEmits<{ changed: [] }>()
const conversation = computed(() =>
  props.report.steps.filter((s) => ['message', 'rate', 'reopen', 'tell', 'unreached'].includes(s.step)),
)
</script>

<template>
  <div class="merged">
    <p class="soft">
      <RouterLink :to="{ path: '/complaints/' + report.id, query: $route.query }">
        并入本件的 {{ report.number }}
      </RouterLink>
      {{ report.estate }} {{ report.place }}
      <span v-if="report.secret" class="tag late">保密</span>
      <span v-if="report.callable" class="tag done">可以打电话</span>
    </p>
    <p class="said">
      {{ report.summary || report.text }} <span v-if="report.summary" class="tag note">工作人员记录</span>
    </p>
    <ReporterHomes v-if="report.reporter_homes" :homes="report.reporter_homes" />
    <OutwardNote v-if="report.outward_text !== undefined" :report="report" @changed="$emit('changed')" />
    <ReportFiles :id="report.id" :files="report.files" />
    <CaseHistory v-if="conversation.length" :id="report.id" :steps="conversation" />
    <slot />
  </div>
</template>

<style scoped>
.merged {
  margin-top: 14px;
  padding-left: 14px;
  border-left: 3px solid var(--line);
}
a {
  color: var(--brand);
  text-decoration: underline;
}
.said {
  margin: 4px 0;
  font-weight: 600;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
