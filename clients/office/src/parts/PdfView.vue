<script setup lang="ts">
import { onScopeDispose, watch } from 'vue'
import { useQuery } from '../api/query'
import LoadState from './LoadState.vue'

// The pages of a PDF as pictures, the same in every browser.
const props = defineProps<{ file: Blob; label: string }>()

const pages = useQuery(async () => {
  const file = props.file
  const { renderPages } = await import('./pdfPages')
  const urls: string[] = []
  for await (const page of renderPages(file, 1300)) {
    if (file !== props.file) break
    urls.push(URL.createObjectURL(page.picture))
  }
  return urls
})
const release = (urls?: string[]) => urls?.forEach((url) => URL.revokeObjectURL(url))
watch(pages.data, (_, before) => release(before))
onScopeDispose(() => release(pages.data.value))
</script>

<template>
  <LoadState :data="pages.data.value" :failed="pages.failed.value" @again="pages.refresh">
    <img v-for="(url, i) in pages.data.value" :key="i" :src="url" :alt="`${label}，第 ${i + 1} 页`" />
  </LoadState>
</template>

<style scoped>
img {
  display: block;
  width: 100%;
  border: 1px solid var(--line);
}
img + img {
  margin-top: 10px;
}
</style>
