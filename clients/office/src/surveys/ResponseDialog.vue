<script setup lang="ts">
import { computed } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import FileLinks from '../parts/FileLinks.vue'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import { sayAnswer, titleOf, type Question } from './answers'

// What one home answered, to compare with its paper. The server logs the look.
const props = defineProps<{ id: string; door: Schema['SurveysDoor']; questions: Question[] }>()
defineEmits<{ close: [] }>()
const { property_id } = props.door
const response = useQuery(() =>
  want(
    api.GET('/api/v1/staff/surveys/{id}/responses/{property_id}', { params: { path: { id: props.id, property_id } } }),
  ),
)
const scans = computed(() =>
  (response.data.value?.scan_file_ids ?? []).map(
    (file) => `/api/v1/staff/surveys/${props.id}/responses/${property_id}/scans/${file}`,
  ),
)
</script>

<template>
  <ModalDialog :title="door.label + ' 的答卷'" @close="$emit('close')">
    <LoadState :data="response.data.value" :failed="response.failed.value" @again="response.refresh">
      <table class="t tight">
        <tbody>
          <tr v-for="q in questions" :key="q.code">
            <td>{{ titleOf(q) }}</td>
            <td>{{ sayAnswer(q, response.data.value!.answers?.[q.code]) }}</td>
          </tr>
        </tbody>
      </table>
      <FileLinks :paths="scans" words="查看扫描件" />
    </LoadState>
    <p class="hint">查看会留下记录。</p>
    <p class="ends"><button @click="$emit('close')">关闭</button></p>
  </ModalDialog>
</template>
