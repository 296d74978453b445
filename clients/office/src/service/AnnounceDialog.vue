<script setup lang="ts">
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import ModalDialog from '../parts/ModalDialog.vue'

// The 未送达公告 in the server's words, before it is published.
const props = defineProps<{ motionId: string }>()
const emit = defineEmits<{ close: []; announced: [] }>()
const params = { path: { id: props.motionId } }
const { data: draft, failed } = useQuery(() =>
  want(api.GET('/api/v1/staff/motions/{id}/service/announcement-preview', { params })),
)

const announce = useAction(async (voter_ids: string[]) => {
  await want(api.POST('/api/v1/staff/motions/{id}/service/announcements', { params, body: { voter_ids } }))
  emit('announced')
  emit('close')
})
</script>

<template>
  <ModalDialog title="发布未送达公告" @close="$emit('close')">
    <template v-if="draft">
      <p>将公告 {{ draft.voter_ids.length }} 户，只列门牌，不列姓名。公告用于确实无法送达的业主，请先上门或邮寄。</p>
      <div class="preview" role="region" aria-label="公告预览" tabindex="0">
        <b>{{ draft.title }}</b>
        <p v-for="(paragraph, i) in draft.body.split('\n\n')" :key="i">{{ paragraph }}</p>
      </div>
      <p class="hint">
        {{ draft.needs_review ? '须经同事审核并发布，才算已公告。' : '' }}发布后请打印、盖章，张贴在小区内。
      </p>
    </template>
    <ActionNote :refused="failed ?? announce.refused.value" />
    <p class="ends">
      <button @click="$emit('close')">返回</button>
      <button v-if="draft" class="go" :disabled="announce.busy.value" @click="announce.run(draft.voter_ids)">
        {{ draft.needs_review ? '保存待审核' : '发布公告' }}
      </button>
    </p>
  </ModalDialog>
</template>

<style scoped>
.preview {
  max-height: 52vh;
  margin-top: 10px;
  padding: 12px 16px;
  border: 1px solid var(--line);
  overflow-y: auto;
}
.preview p {
  margin-top: 6px;
  white-space: pre-line;
}
</style>
