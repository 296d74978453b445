<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { api, want } from '../api/client'
import { saveFile } from '../api/files'
import { useQuery } from '../api/query'
import { Refusal } from '../api/refusal'
import { proposeDays, type NoticeDraft } from '../notices/kinds'
import { liftNotice } from '../notices/liftNotice'
import NoticeConfirmation from '../notices/NoticeConfirmation.vue'
import ActionNote from '../parts/ActionNote.vue'

// Publishes a variant's 公示 with its proposed text and days. Where the street reviews notices, it opens the editor.
const props = defineProps<{ id: string; unitId: string }>()
const emit = defineEmits<{ close: []; changed: [] }>()
const router = useRouter()
const byId = (id: string) => ({ params: { path: { id } } })
const { id: planId, unitId } = props
const editor = '/notices/new?lift=' + planId

const { data: draft, failed } = useQuery(async () => {
  const [fields, terms, reach] = await Promise.all([
    liftNotice(planId),
    want(api.GET('/api/v1/staff/publicity-terms')),
    want(api.GET('/api/v1/staff/audience', { params: { query: { type: 'unit', id: unitId } } })),
  ])
  if (reach.reviewed_kinds?.includes('publicity')) return void (await router.push(editor))
  return { ...fields, publicity_days: proposeDays(terms.items, fields.subject) } as NoticeDraft
})

const printsToo = ref(true)
let storedId: string | undefined // a second attempt goes on with the same notice
let isPublished = false

async function store(): Promise<string> {
  const page = await want(api.GET('/api/v1/staff/lift-plans/{id}/page', byId(planId)))
  if (page.publicity_ends_on || page.plan.version !== draft.value!.about!.version) {
    throw new Refusal(409, '', '同事刚才公示或者修改了这个方案，没有发布。请返回核对。')
  }
  return (await want(api.POST('/api/v1/staff/notices', { body: draft.value! }))).id
}

async function publish(): Promise<void> {
  try {
    storedId ??= await store()
    if (!isPublished) await want(api.POST('/api/v1/staff/notices/{id}/publish', { ...byId(storedId), body: {} }))
    isPublished = true
  } finally {
    emit('changed')
  }
  if (!printsToo.value) return
  const sheet = api.GET('/api/v1/staff/notices/{id}/poster.pdf', { ...byId(storedId), parseAs: 'blob' })
  await saveFile(sheet, draft.value!.title + '.pdf')
}
</script>

<template>
  <ActionNote :refused="failed" />
  <NoticeConfirmation v-if="draft" v-model="printsToo" :draft="draft" warning="" :run="publish" @close="emit('close')">
    <p><RouterLink :to="editor">修改文字、天数，或者加附件</RouterLink></p>
  </NoticeConfirmation>
</template>
