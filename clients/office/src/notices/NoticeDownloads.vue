<script setup lang="ts">
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { saveBlob, saveFile } from '../api/files'
import ActionNote from '../parts/ActionNote.vue'
import LineIcon from '../parts/LineIcon.vue'

// A notice as a picture of its wall sheet, and for Word. findId stores a draft first, and gives nothing if that fails.
const props = defineProps<{
  title: string
  isDraft?: boolean
  isResult: boolean
  findId: () => Promise<string | undefined>
}>()

const download = useAction(async (format: 'jpg' | 'pdf' | 'docx') => {
  const id = await props.findId()
  if (!id) return
  const request = { params: { path: { id } }, parseAs: 'blob' } as const
  const name = `${props.title}${props.isDraft ? '（草稿）' : ''}.${format}`
  if (format === 'docx') return saveFile(api.GET('/api/v1/staff/notices/{id}/notice.docx', request), name)
  const pdf = (await want(
    api.GET(`/api/v1/staff/notices/{id}/${props.isDraft ? 'preview' : 'poster'}.pdf`, request),
  )) as unknown as Blob
  saveBlob(format === 'pdf' ? pdf : await (await import('../parts/pdfPages')).renderStrip(pdf), name)
})
</script>

<template>
  <div class="downloads">
    <template v-if="!isResult">
      <button :disabled="download.busy.value" @click="download.run('jpg')">
        <LineIcon name="download" /> 存成图片
      </button>
      <button :disabled="download.busy.value" @click="download.run('docx')">
        <LineIcon name="file-text" /> 下载 Word
      </button>
    </template>
    <button v-if="isDraft" :disabled="download.busy.value" @click="download.run('pdf')">
      <LineIcon name="printer" /> 打印 A4
    </button>
    <ActionNote :refused="download.refused.value" />
  </div>
</template>

<style scoped>
.downloads button {
  margin: 10px 8px 0 0;
}
</style>
