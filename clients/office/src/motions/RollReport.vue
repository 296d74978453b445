<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import CorrectButton from '../corrections/CorrectButton.vue'
import ActionNote from '../parts/ActionNote.vue'
import FileLinks from '../parts/FileLinks.vue'

const props = defineProps<{ motionId: string; report: Schema['ReportView'] }>()
const emit = defineEmits<{ answered: [] }>()
const words = ref('')

const answer = useAction(async (outcome: 'mended' | 'kept') => {
  const path = { id: props.motionId, report_id: props.report.id }
  const body = { outcome, answer: words.value.trim() || (outcome === 'mended' ? '已经改正。' : '') }
  await want(api.POST('/api/v1/staff/motions/{id}/roll-reports/{report_id}/answer', { params: { path }, body }))
  emit('answered')
})
</script>

<template>
  <div class="report">
    <p><RouterLink :to="'/homes/' + report.property_id">{{ report.label }}</RouterLink>　{{ report.words }} <FileLinks :paths="report.file_ids.map((file) => `/api/v1/staff/motions/${motionId}/roll-reports/${report.id}/files/${file}`)" words="查看照片" /></p>
    <p v-if="report.status !== 'open'" class="soft">{{ report.status === 'mended' ? '已改正' : '未更正' }}：{{ report.answer }}
      <CorrectButton :id="report.id" of="roll-reports" name="核对结果" @corrected="$emit('answered')" /></p>
    <form v-else @submit.prevent>
      <input v-model="words" class="in" maxlength="500" :aria-label="'答复' + report.label" placeholder="答复内容" />
      <p><button :disabled="answer.busy.value" @click="answer.run('mended')">名册已改正</button> <button :disabled="answer.busy.value || !words.trim()" @click="answer.run('kept')">名册无误</button></p>
      <ActionNote :refused="answer.refused.value" />
    </form>
  </div>
</template>

<style scoped>
.report { padding: 10px 0; border-top: 1px solid var(--line); }
.report:first-of-type { border-top: 0; }
.in { margin: 6px 0; }
</style>
