<script setup lang="ts">
import { shallowRef } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import PdfView from '../parts/PdfView.vue'

// The ballot and the notice of a stored draft, as they will be printed.
const props = defineProps<{ id: string; disabled: boolean }>()
const PAPERS = { ballot: '预览表决票', notice: '预览公告' }
const shown = shallowRef<{ title: string; file: Blob }>()

const show = useAction(async (paper: keyof typeof PAPERS) => {
  const params = { path: { id: props.id }, query: { notice: paper === 'notice' } }
  const file = await want(api.GET('/api/v1/staff/motions/{id}/specimen.pdf', { params, parseAs: 'blob' }))
  shown.value = { title: PAPERS[paper], file }
})
</script>

<template>
  <p class="papers">
    <button v-for="(words, paper) in PAPERS" :key="paper" :disabled="disabled" @click="show.run(paper)">
      {{ words }}
    </button>
  </p>
  <ActionNote :refused="show.refused.value" />
  <ModalDialog v-if="shown" :title="shown.title" @close="shown = undefined">
    <p class="ends"><button @click="shown = undefined">关闭</button></p>
    <PdfView :file="shown.file" :label="shown.title" />
  </ModalDialog>
</template>

<style scoped>
.papers {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: 8px;
}
.ends {
  margin: -36px 0 10px;
}
</style>
