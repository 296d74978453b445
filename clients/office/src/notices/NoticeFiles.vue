<script setup lang="ts">
import { reactive, watch } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { Refusal } from '../api/refusal'
import ActionNote from '../parts/ActionNote.vue'
import FileField from '../parts/FileField.vue'
import FileLinks from '../parts/FileLinks.vue'

// The attachments of a notice. Each is uploaded when it is chosen.
defineProps<{ noticeId?: string }>()
const emit = defineEmits<{ uploading: [busy: boolean] }>()
const ids = defineModel<string[] | null | undefined>({ required: true })
const names = reactive<Record<string, string>>({}) // of those chosen here; the server stores no names

/** Uploads a file and returns its id. A refusal names the file, since several can be chosen at once. */
async function send(file: File): Promise<string> {
  const body = new FormData()
  body.append('file', file)
  try {
    return (await want(api.POST('/api/v1/staff/notice-files', { body: body as never }))).id
  } catch (error) {
    if (!(error instanceof Refusal) || ![413, 422].includes(error.status)) throw error
    const name = file.name.replace(/\d{15,}X?/gi, '…')
    throw new Refusal(error.status, error.code, `“${name}”：${error.message}`)
  }
}

const upload = useAction(async (files: File[]) => {
  for (const file of files) {
    const id = await send(file)
    names[id] = file.name
    ids.value = [...(ids.value ?? []), id]
  }
})
watch(upload.busy, (busy) => emit('uploading', busy))
</script>

<template>
  <div class="w">
    <FileField
      :model-value="[]"
      label="附件（照片、PDF、不含宏的 .docx 或 .xlsx，居民可以查看）"
      accept="image/jpeg,image/png,application/pdf,.docx,.xlsx"
      :disabled="upload.busy.value"
      @update:model-value="upload.run"
    />
    <p v-for="(id, i) in ids" :key="id" class="attachment">
      <span v-if="names[id]" class="cut">{{ names[id] }}</span>
      <FileLinks v-else :paths="[`/api/v1/staff/notices/${noticeId}/files/${id}`]" :words="`附件 ${i + 1}`" />
      <button
        type="button"
        class="link"
        :aria-label="`移除附件 ${i + 1}`"
        @click="ids = ids!.filter((other) => other !== id)"
      >
        移除
      </button>
    </p>
    <p v-if="upload.busy.value" class="hint" role="status">正在上传…</p>
    <ActionNote :refused="upload.refused.value" />
  </div>
</template>

<style scoped>
.attachment {
  display: flex;
  gap: 12px;
  margin-top: 6px;
}
</style>
