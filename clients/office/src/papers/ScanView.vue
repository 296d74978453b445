<script setup lang="ts">
import { onScopeDispose, ref, shallowRef } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import PdfView from '../parts/PdfView.vue'

// The pictures of a paper as the server keeps them; they need a log-in, so
// they cannot be the address of an <img>.
const props = defineProps<{ motionId: string; voterId: string; scans: string[] }>()
const urls = ref<string[]>([])
const pdfs = shallowRef<Blob[]>([])

const scans = useQuery(async () => {
  const blobs = await Promise.all(props.scans.map((file_id) => {
    const path = { id: props.motionId, voter_id: props.voterId, file_id }
    return want(api.GET('/api/v1/staff/motions/{id}/ballots/{voter_id}/scans/{file_id}', { params: { path }, parseAs: 'blob' }))
  }))
  const files = blobs as unknown as Blob[]
  pdfs.value = files.filter((file) => file.type === 'application/pdf')
  urls.value = files.filter((file) => !pdfs.value.includes(file)).map((file) => URL.createObjectURL(file))
  return true
})
onScopeDispose(() => urls.value.forEach((url) => URL.revokeObjectURL(url)))
</script>

<template>
  <section class="card flat">
    <div class="frame" tabindex="0" role="region" aria-label="纸质票">
      <LoadState :data="scans.data.value" :failed="scans.failed.value" @again="scans.refresh">
        <img v-for="url in urls" :key="url" :src="url" alt="纸质票照片" />
        <PdfView v-for="(pdf, i) in pdfs" :key="i" :file="pdf" label="扫描的表决票" />
        <div v-if="!urls.length && !pdfs.length" class="empty"><p>这张票没有照片，请对照原件核对。</p></div>
      </LoadState>
    </div>
  </section>
</template>

<style scoped>
.frame { height: 600px; overflow: auto; }
img { display: block; width: 100%; }
.empty { min-height: 100%; justify-items: center; }
@media (max-width: 960px) { .frame { height: 50vh; } }
</style>
