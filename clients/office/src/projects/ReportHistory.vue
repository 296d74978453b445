<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import CorrectButton from '../corrections/CorrectButton.vue'
import FileLinks from '../parts/FileLinks.vue'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import PageTurner from '../parts/PageTurner.vue'
import { fullDay } from '../words'

// The progress reports of a project, with their pictures.
const props = defineProps<{ id: string; mayCorrect: boolean }>()
const emit = defineEmits<{ close: []; changed: [] }>()
const SIZE = 10
const page = ref(1)
const reports = useQuery(() => {
  const params = { path: { id: props.id }, query: { page: page.value, page_size: SIZE } }
  return want(api.GET('/api/v1/staff/projects/{id}/reports', { params }))
})
async function corrected() {
  emit('changed')
  await reports.refresh()
}
</script>

<template>
  <ModalDialog title="进度记录" @close="$emit('close')">
    <LoadState :data="reports.data.value" :failed="reports.failed.value" @again="reports.refresh">
      <p v-if="!reports.data.value!.total" class="soft">暂无进度记录。</p>
      <ul class="story">
        <li v-for="r in reports.data.value!.items" :key="r.id">
          <time>{{ fullDay(r.on) }}</time>
          <span>
            工程 {{ r.works_done_bp / 100 }}%{{ r.paid_bp ? `，付款 ${r.paid_bp / 100}%` : '' }}
            <FileLinks
              :paths="r.file_ids.map((file) => `/api/v1/staff/projects/${id}/reports/${r.id}/files/${file}`)"
              words="查看照片"
            />
            <CorrectButton
              v-if="mayCorrect"
              :id="r.id"
              of="project-reports"
              :name="fullDay(r.on) + '的进度'"
              @corrected="corrected"
            />
            <small>{{ r.text }}</small>
          </span>
        </li>
      </ul>
      <PageTurner v-model="page" :total="reports.data.value!.total" :size="SIZE" />
    </LoadState>
    <p class="ends"><button @click="$emit('close')">关闭</button></p>
  </ModalDialog>
</template>
