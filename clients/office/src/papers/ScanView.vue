<script setup lang="ts">
import { onScopeDispose } from 'vue'
import { useAction } from '../api/action'
import { useQuery } from '../api/query'
import { Refusal } from '../api/refusal'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import { readPage, releasePages, turnPages, type Page } from './pages'
import PaperView from './PaperView.vue'
import { SCAN_SIDE } from './pictures'

// The pictures of a paper as the server keeps them; they need a log-in, so
// they cannot be the address of an <img>.
const props = defineProps<{ scans: string[]; band: string; load: (fileId: string) => Promise<unknown> }>()
const { load, scans: fileIds } = props // the parent keys it by the entry

async function loadPages(fileId: string): Promise<Page[]> {
  // Outside the query's tracking: a parent's refresh must not open the scan again.
  const file = (await Promise.resolve(fileId).then(load)) as Blob
  if (file.type !== 'application/pdf') return [await readPage(file)]
  const { renderPages } = await import('../parts/pdfPages')
  const pages: Page[] = []
  for await (const { picture, number, undecoded } of renderPages(file, SCAN_SIDE)) {
    if (undecoded) throw new Refusal(422, 'undecoded', `扫描件第 ${number} 页无法显示，请对照原件核对。`)
    pages.push(await readPage(picture))
  }
  return pages
}
const { data: pages, failed, refresh } = useQuery(async () => (await Promise.all(fileIds.map(loadPages))).flat())
const turn = useAction(async () => (pages.value = await turnPages(pages.value!)))
onScopeDispose(() => releasePages(pages.value))
</script>

<template>
  <ActionNote :refused="turn.refused.value" />
  <PaperView :pages="pages ?? []" :band="band" @turn="turn.run">
    <LoadState :data="pages" :failed="failed" @again="refresh">
      <div class="empty"><p>这张票没有照片，请对照原件核对。</p></div>
    </LoadState>
  </PaperView>
</template>
