<script setup lang="ts">
import { computed, reactive } from 'vue'
import { api, want } from '../api/client'
import { uploadFiles } from '../api/files'
import { useQuery } from '../api/query'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'

// Adds photos to the papers that were entered without one.
const props = defineProps<{ id: string }>()
defineEmits<{ close: [] }>()
const { data, failed, refresh } = useQuery(() =>
  want(api.GET('/api/v1/staff/motions/{id}/entries', { params: { path: { id: props.id } } })),
)
const papers = computed(() => data.value?.items.filter((paper) => paper.scan_missing) ?? [])
const chosen = reactive<Record<string, File[]>>({})

async function save(): Promise<void> {
  for (const [voter_id, files] of Object.entries(chosen)) {
    if (!files.length) continue
    const params = { path: { id: props.id, voter_id } }
    const body = { file_ids: await uploadFiles(files) }
    await want(api.POST('/api/v1/staff/motions/{id}/ballots/{voter_id}/scans', { params, body }))
    chosen[voter_id] = [] // a second try after an error leaves it out
  }
}
</script>

<template>
  <FormDialog title="补传照片" deed="保存" :run="save" @close="$emit('close')">
    <div class="w papers">
      <LoadState :data="data" :failed="failed" @again="refresh">
        <FileField
          v-for="paper in papers"
          :key="paper.voter_id"
          v-model="chosen[paper.voter_id]"
          :label="paper.homes.join('、')"
        />
      </LoadState>
    </div>
    <p class="w hint">照片应能看清选项和签名。可以分几次补传，出结果后不能再传。</p>
  </FormDialog>
</template>

<style scoped>
.papers {
  display: grid;
  gap: 10px;
  max-height: 56vh;
  overflow-y: auto;
}
</style>
