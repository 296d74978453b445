<script setup lang="ts">
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import PdfView from '../parts/PdfView.vue'

// The real PDF of the stored draft, loaded again after each save. A result's notice is printed as the result's sheet.
const props = defineProps<{ id?: string; isResult?: boolean; saves: number; outdated: boolean }>()

const pdf = useQuery(async () => {
  const { id, saves } = props
  if (!id) return null
  const file = await want(api.GET('/api/v1/staff/notices/{id}/preview.pdf', { params: { path: { id } }, parseAs: 'blob' }))
  return { file: file as unknown as Blob, saves }
})
</script>

<template>
  <figure>
    <p v-if="isResult" class="hint">张贴的是这份结果公告，按封存的结果生成，发布后加印公示期。</p>
    <p v-if="!id" class="card soft">选好范围、写下正文，此处就显示打印效果。</p>
    <LoadState v-else :data="pdf.data.value ?? undefined" :failed="pdf.failed.value" @again="pdf.refresh">
      <PdfView :file="pdf.data.value!.file" label="打印预览" />
    </LoadState>
    <figcaption v-if="id" class="hint">
      {{ outdated || pdf.data.value?.saves !== saves ? '内容已修改，保存后更新预览' : '打印预览，发布后可以打印' }}
    </figcaption>
  </figure>
</template>

<style scoped>
figure { margin: 0; }
figure > .hint:first-child { margin: 0 0 8px; }
figcaption { text-align: center; margin-top: 8px; }
</style>
