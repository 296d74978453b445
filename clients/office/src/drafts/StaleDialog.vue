<script setup lang="ts">
import { computed } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import { listEdits, type Fields } from './edits'
import EditTable from './EditTable.vue'
import { LABELS } from './labels'
import { unsaved } from './unsaved'
import { pageTurn, staleDraft, type SeenDraft } from './versions'

// After 412: what has changed since the clerk read a draft, and the way on.
const props = defineProps<{ draft: SeenDraft }>()
const {
  data: latest,
  failed,
  refresh,
} = useQuery(async (): Promise<Fields> => {
  const path = `/api/v1/staff/${props.draft.kind as 'notices'}/{id}` as const // all kinds are read alike
  return want(api.GET(path, { params: { path: { id: props.draft.body.id } }, cache: 'reload' }))
})
const edits = computed(
  () =>
    listEdits(props.draft.body, latest.value)
      .filter(({ path }) => LABELS[path[0]!] && LABELS[path[path.length - 1]!])
      .filter(({ path }) => props.draft.kind !== 'notices' || path[0] !== 'households'), // there it is a count
)
const isPublished = computed(() => props.draft.body.status === 'draft' && latest.value?.status !== 'draft')
const typed = Array.from(unsaved).find(([name]) => name.endsWith(props.draft.body.id))?.[1].edits

const close = () => (staleDraft.value = undefined)
function goOn() {
  close()
  pageTurn.value++
}
</script>

<template>
  <ModalDialog class="stale" title="这份内容已被修改" @close="close">
    <!-- It may open while the clerk types, so the focus is not on a button. -->
    <p tabindex="0" class="opening">
      您打开“{{ draft.body.title }}”之后，同事（或您在另一个窗口）改动了它。您刚才的操作没有生效。
    </p>
    <LoadState :data="latest" :failed="failed" thing="这份草稿" @again="refresh">
      <EditTable v-if="edits.length" :edits="edits" :root="latest" from="您看到的" to="现在的" />
      <p v-else-if="!isPublished">改动的是状态、所附问卷或其他设置，请载入后核对。</p>
      <template v-if="isPublished">
        <p class="told">
          它已经发布，不能再作为草稿修改。{{ typed?.length ? '如需留用您填写的文字，请先复制。' : '' }}
        </p>
        <EditTable v-if="typed?.length" :edits="typed" :root="{ draft: draft.body }" from="原来的" to="您填写的" />
      </template>
      <p v-else class="hint">载入后，您填写的内容仍然保留；两人都改了的地方，由您选择。</p>
    </LoadState>
    <p class="ends">
      <button @click="close">返回</button>
      <button class="go" :disabled="!latest" @click="goOn">载入最新内容</button>
    </p>
  </ModalDialog>
</template>

<style scoped>
dialog.stale {
  width: min(860px, calc(100vw - 40px));
}
.opening {
  outline: none;
}
</style>
