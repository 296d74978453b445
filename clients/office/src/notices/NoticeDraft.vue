<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useDraft } from '../api/draft'
import { useQuery } from '../api/query'
import { Refusal } from '../api/refusal'
import KeptNote from '../drafts/KeptNote.vue'
import { useKept } from '../drafts/useKept'
import { pageTurn } from '../drafts/versions'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { dateOf } from '../words'
import { hasPeriod, type NoticeDraft } from './kinds'
import NoticeForm from './NoticeForm.vue'
import NoticePoster from './NoticePoster.vue'
import { resultNotice } from './resultNotice'
import TextWarnings from './TextWarnings.vue'
import NoticeFiles from './NoticeFiles.vue'
import PublishDialog from '../parts/PublishDialog.vue'

const props = defineProps<{ id?: string }>()
const route = useRoute()
const router = useRouter()
const id = ref(props.id)
const draft = reactive<NoticeDraft>({ kind: 'publicity', subject: 'renovation_scheme', audience: { type: 'estate', id: '' }, title: '', body: '', publicity_days: 7 })
const kept = useKept('notices', { draft }, { draftId: () => id.value, variant: String(route.query.motion) })
watch(() => props.id, (asked) => asked !== id.value && pageTurn.value++) // another draft, or an empty one

const stored = useQuery(async () => {
  const [areas, terms] = await Promise.all([want(api.GET('/api/v1/staff/areas')), want(api.GET('/api/v1/staff/publicity-terms'))])
  const own = areas![0]!
  if (typeof route.query.motion === 'string') Object.assign(draft, await resultNotice(route.query.motion))
  let mayReview = false
  if (props.id) {
    const notice = await want(api.GET('/api/v1/staff/notices/{id}', { params: { path: { id: props.id } } }))
    if (notice.status !== 'draft') return void (await router.replace('/notices/' + notice.id))
    mayReview = notice.allowed.includes('review')
    const { kind, subject, about, audience, title, reference, body, publicity_days, from, until, file_ids, picture_id, pinned, urgent, neighbours } = notice
    Object.assign(draft, { kind, subject, about, audience, title, reference, body, publicity_days, from, until, file_ids, picture_id, pinned, urgent, neighbours })
    opened()
  } else kept.open()
  return { own, mayReview, terms: terms.items ?? [] }
})
const uploading = ref(false)
const today = dateOf()
const end = useQuery(async () => {
  const days = draft.publicity_days
  if (draft.kind !== 'publicity' || !days) return undefined
  return (await want(api.GET('/api/v1/staff/calendar/publicity-end', { params: { query: { from: today, days } } })))
})

const body = computed(() => {
  const { publicity_days, subject, from, until, ...rest } = draft
  return { ...rest, ...(draft.kind === 'publicity' && { publicity_days, subject }), ...(hasPeriod(draft.kind) && { from, until }) }
})
const saves = ref(0)
const { save, changed, opened, stored: isStored } = useDraft(draft, kept, () => !!draft.audience.id && !!draft.title.trim() && !!draft.body.trim(), async () => {
  if (!draft.audience.id) throw new Refusal(422, 'invalid', '请先选择发布范围。')
  if (id.value) await want(api.PUT('/api/v1/staff/notices/{id}', { params: { path: { id: id.value } }, body: body.value }))
  else {
    id.value = (await want(api.POST('/api/v1/staff/notices', { body: body.value }))).id
    if (route.path === '/notices/new') await router.replace(`/notices/${id.value}/draft`) // unless one has left
  }
  saves.value++
})
const review = useAction(() => want(api.POST('/api/v1/staff/notices/{id}/review', { params: { path: { id: id.value! } } })))
const discard = useAction(async () => {
  changed.value = false // else it would be stored once more while one leaves
  await want(api.DELETE('/api/v1/staff/notices/{id}', { params: { path: { id: id.value! } } }))
  await router.push('/notices')
})
const confirming = ref(false)
const check = useAction(async () => (confirming.value = await isStored()))
async function publish() {
  await want(api.POST('/api/v1/staff/notices/{id}/publish', { params: { path: { id: id.value! } }, body: {} }))
  await router.push('/notices/' + id.value)
}
const refused = computed(() => save.refused.value ?? review.refused.value ?? discard.refused.value)
</script>

<template>
  <LoadState :data="stored.data.value" :failed="stored.failed.value" thing="这份公告" @again="stored.refresh">
    <PageHead :title="draft.title || '写公告公示'">
      <template #crumb><RouterLink to="/notices">公告公示</RouterLink> / 新建 <span v-if="id && !changed" role="status">· 已保存</span></template>
      <button v-if="id" :disabled="discard.busy.value" @click="discard.run">删除草稿</button>
      <button :disabled="save.busy.value || !draft.title || !draft.body" @click="save.run()">保存草稿</button>
      <button v-if="stored.data.value!.mayReview" :disabled="review.busy.value" @click="review.run">审核通过</button>
      <button class="go" :disabled="check.busy.value || uploading || !draft.title || !draft.body" @click="check.run">{{ draft.kind === 'publicity' ? '发布公示' : '发布' }}</button>
    </PageHead>
    <ActionNote class="note" :refused="refused" :done="review.done.value" />
    <TextWarnings :title="draft.title" :body="draft.body" />
    <KeptNote :kept="kept" />
    <div :key="kept.turn" class="cols">
      <NoticeForm v-model="draft" :own="stored.data.value!.own" :terms="stored.data.value!.terms" :today="today" :end="end.data.value?.date" :refused="refused">
        <NoticeFiles v-model="draft.file_ids" :notice-id="id" @uploading="uploading = $event" />
      </NoticeForm>
      <NoticePoster :id="id" :saves="saves" :outdated="changed" />
    </div>
    <PublishDialog v-if="confirming" :title="draft.title" :audience="draft.audience" :run="publish" @close="confirming = false">
      <p class="soft">{{ [draft.reference, body.publicity_days && `公示 ${body.publicity_days} 天`, `附件 ${draft.file_ids?.length ?? 0} 份`].filter(Boolean).join('，') }}</p>
      <p>{{ draft.body }}</p>
    </PublishDialog>
  </LoadState>
</template>

<style scoped>
.cols { grid-template-columns: minmax(0, 1fr) 400px; }
.note { margin-bottom: 14px; }
</style>
