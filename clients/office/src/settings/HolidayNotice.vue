<script setup lang="ts">
import { ref, watch } from 'vue'
import { api, want, type Schema } from '../api/client'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'
import HolidayTable from './HolidayTable.vue'

// The State Council's notice of a year, pasted. What was read of it is shown
// first; the second click puts it in effect.
const emit = defineEmits<{ close: []; stored: [year: number] }>()
const text = ref('')
const read = ref<Schema['StaffHolidayChangeBody']>()
watch(text, () => (read.value = undefined))

/** Puts a saved notice into the field: UTF-8, or the GB 18030 of Windows' Notepad. */
async function readFile([file]: File[]) {
  const bytes = await file?.arrayBuffer()
  if (!bytes) return
  const utf8 = new TextDecoder().decode(bytes)
  text.value = utf8.includes('\ufffd') ? new TextDecoder('gb18030').decode(bytes) : utf8
}

async function send() {
  const body = { text: text.value }
  const dry_run = !read.value
  const answer = await want(api.POST('/api/v1/staff/calendar/notices', { params: { query: { dry_run } }, body }))
  if (!dry_run) emit('stored', answer.year)
  else if (body.text === text.value) read.value = answer
}
const typed = { text }
</script>

<template>
  <FormDialog title="导入放假通知" :deed="read ? '确认无误，保存' : '预览'" stays :keep="typed" :run="send" @close="$emit('close')">
    <label class="w">国务院办公厅的通知，从标题复制到末尾<textarea v-model="text" rows="6" required maxlength="20000" /></label>
    <FileField :model-value="[]" class="w" label="或选择保存的通知文件（.txt 或 .json）" accept=".txt,.json" single @update:model-value="readFile" />
    <div v-if="read" class="w" role="status">
      <p><b>{{ read.year }} 年的安排，请和通知对一对</b></p>
      <HolidayTable :days="read.days" />
      <p class="hint">和现在的日历比：增加 {{ read.added.length }} 天，更正 {{ read.changed.length }} 天，去掉 {{ read.removed.length }} 天。保存后工作日马上按它计算。</p>
    </div>
  </FormDialog>
</template>
