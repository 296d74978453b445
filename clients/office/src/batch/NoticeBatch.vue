<script setup lang="ts">
import { ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import { Refusal } from '../api/refusal'
import KeptNote from '../drafts/KeptNote.vue'
import { useKept } from '../drafts/useKept'
import NoticeEditor from '../notices/NoticeEditor.vue'
import TemplatePicker from '../notices/TemplatePicker.vue'
import TextWarnings from '../notices/TextWarnings.vue'
import { useEditor } from '../notices/useEditor'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { ESTATE_NAME } from './batch'
import BatchDialog from './BatchDialog.vue'
import { newNoticeBatch } from './notices'
import PrintBatch from './PrintBatch.vue'

// One text for the estates in the address. A publicity is about one estate's own matter, so it is written there.
const ids = String(useRoute().query.estates ?? '').split(',')
const router = useRouter()
const { draft, purpose, isTemplateText, reach, body, facts, hasOwnText, fill, findLack } = useEditor()
const kept = useKept('notice-batch', { draft, purpose, isTemplateText })

const estates = useQuery(async () => {
  const [areas, all] = await Promise.all([
    want(api.GET('/api/v1/staff/areas')),
    want(allPages.GET('/api/v1/staff/estates')),
  ])
  const own = areas![0]!
  draft.audience = { type: own.type as 'street', id: own.code, label: ESTATE_NAME }
  kept.open()
  const chosen = ids.flatMap((id) => all.items.find((estate) => estate.id === id) ?? [])
  return chosen.map(({ id, name }) => ({ estate_id: id, name }))
})

let isPublished = false
const batch = newNoticeBatch(
  () => body.value,
  () => (isPublished = true),
)
const isChecking = ref(false)
const check = useAction(async () => {
  if (findLack()) throw new Refusal(422, 'invalid', findLack())
  isChecking.value = true
})
watch(
  () => findLack(),
  () => (check.refused.value = undefined),
)

async function close(): Promise<void> {
  isChecking.value = false
  if (!isPublished) return
  kept.finish()
  await router.replace('/estates')
}
</script>

<template>
  <LoadState :data="estates.data.value" :failed="estates.failed.value" @again="estates.refresh">
    <PageHead :title="`发通知：${estates.data.value!.length} 个小区`">
      <template #crumb><RouterLink to="/estates">小区</RouterLink></template>
      <button class="go" :disabled="!draft.title || !draft.body || !estates.data.value!.length" @click="check.run">
        下一步
      </button>
    </PageHead>
    <ActionNote class="note" :refused="check.refused.value" />
    <TextWarnings
      v-if="!isChecking"
      v-model:agreed="draft.agreed_phones"
      asks-consent
      :title="draft.title"
      :body="draft.body"
      :from="body.from"
      :until="body.until"
      @tidied="draft.body = $event"
    />
    <KeptNote :kept="kept" />
    <NoticeEditor
      :key="kept.turn"
      :model-value="draft"
      :reach="reach"
      :asks-kind="purpose === 'blank'"
      @typed="isTemplateText = false"
    >
      <template #first>
        <TemplatePicker v-model="purpose" is-batch :facts="facts" :has-own-text="hasOwnText" @fill="fill" />
      </template>
      <p class="w"><span class="soft">发给</span> {{ estates.data.value!.map(({ name }) => name).join('、') }}</p>
      <template #below>
        <p class="hint">写{{ ESTATE_NAME }}的地方，会换成各小区的名称。</p>
      </template>
    </NoticeEditor>
    <BatchDialog
      v-if="isChecking"
      title="发通知"
      deed="发布"
      hint="每个小区一份，发布后居民马上看得到。"
      :estates="estates.data.value!"
      :batch="batch"
      @close="close"
    >
      <template #after="{ done }"><PrintBatch paper="posters" :estates="done" /></template>
    </BatchDialog>
  </LoadState>
</template>

<style scoped>
.note {
  margin-bottom: 14px;
}
</style>
