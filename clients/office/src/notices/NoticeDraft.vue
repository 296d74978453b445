<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { paragraphsOf } from '../../../resident/src/words/markdown'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { useDraft } from '../api/draft'
import { useQuery } from '../api/query'
import { Refusal } from '../api/refusal'
import KeptNote from '../drafts/KeptNote.vue'
import { useKept } from '../drafts/useKept'
import { pageTurn } from '../drafts/versions'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import MenuButton from '../parts/MenuButton.vue'
import PageHead from '../parts/PageHead.vue'
import { dateOf, fullDayAndTime } from '../words'
import type { Audience } from './audience'
import { hasPeriod, proposeDays, toPrint, type NoticeDraft } from './kinds'
import NoticeDownloads from './NoticeDownloads.vue'
import NoticeForm from './NoticeForm.vue'
import NoticePoster from './NoticePoster.vue'
import { loadOrigin } from './origin'
import PhonePreview from './PhonePreview.vue'
import TemplatePicker from './TemplatePicker.vue'
import { factsOf, fillTemplate, listBlanks, PURPOSES, updateText, type Purpose } from './templates'
import TextWarnings from './TextWarnings.vue'
import NoticeFiles from './NoticeFiles.vue'
import PublishDialog from '../parts/PublishDialog.vue'

const props = defineProps<{ id?: string }>()
const route = useRoute()
const router = useRouter()
const id = ref(props.id)
const draft = reactive<NoticeDraft>({ kind: 'announcement', audience: { type: 'estate', id: '' }, title: '', body: '' })
const asked = { ...route.query }
const offersTemplates = !props.id && !asked.motion && !asked.scheme && !asked.lift
const purpose = ref<Purpose>('blank')
const isTemplateText = ref(false) // nothing was typed into it yet
const variant = JSON.stringify(asked)
const kept = useKept('notices', { draft, purpose, isTemplateText }, { draftId: () => id.value, variant })
const isOtherNew = () => route.path === '/notices/new' && JSON.stringify(route.query) !== variant
watch([() => props.id, isOtherNew], ([other, isNew]) => (other !== id.value || isNew) && pageTurn.value++)

let terms: Schema['NoticesTerm'][] = []
function fill(fields: Partial<NoticeDraft>) {
  Object.assign(draft, { about: undefined, publicity_days: proposeDays(terms, fields.subject) }, fields)
  if (fields.audience) draft.building_ids = undefined
  isTemplateText.value = offersTemplates && !!fields.body
}

const telephone = ref<string>() // that a template has written into the text
/** Fills a new notice from what its address names. */
async function begin(own: Audience) {
  fill(await loadOrigin(asked))
  if (!offersTemplates) return
  const { type, id } = draft.audience.id ? draft.audience : own
  telephone.value = (await want(api.GET('/api/v1/staff/audience', { params: { query: { type, id } } }))).telephone
  purpose.value = (Object.keys(PURPOSES) as Purpose[]).find((p) => p === asked.template) ?? 'blank'
  if (purpose.value !== 'blank') fill(fillTemplate(purpose.value, { ...factsOf(draft), telephone: telephone.value }))
}

const stored = useQuery(async () => {
  const [areas, given] = await Promise.all([want(api.GET('/api/v1/staff/areas')), want(api.GET('/api/v1/staff/publicity-terms'))])
  const own = areas![0]!
  terms = given.items
  let mayReview = false
  if (props.id) {
    const notice = await want(api.GET('/api/v1/staff/notices/{id}', { params: { path: { id: props.id } } }))
    if (notice.status !== 'draft') return void (await router.replace('/notices/' + notice.id))
    mayReview = notice.allowed.includes('review')
    const { kind, subject, about, audience, title, reference, body, from, until, file_ids, picture_id, pinned, urgent, neighbours, building_ids } = notice
    const publicity_days = notice.publicity_days ?? proposeDays(terms, subject)
    Object.assign(draft, { kind, subject, about, audience, title, reference, body, publicity_days, from, until, file_ids, picture_id, pinned, urgent, neighbours, building_ids })
  } else await begin({ type: own.type as Audience['type'], id: own.code })
  opened()
  return { own, mayReview, terms }
})
const place = computed(() => JSON.stringify({ type: draft.audience.type, id: draft.audience.id, building_ids: draft.building_ids }))
const { data: reach } = useQuery(async () => {
  const query = JSON.parse(place.value)
  return query.id ? want(api.GET('/api/v1/staff/audience', { params: { query } })) : undefined
})
const estateId = computed(() => (draft.audience.type === 'estate' ? draft.audience.id : reach.value?.estate_id))
watch(reach, (now) => {
  if (!now) return
  draft.body = updateText(draft.body, { telephone: telephone.value }, { telephone: now.telephone })
  telephone.value = now.telephone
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
  return { ...rest, ...(draft.kind === 'publicity' && { publicity_days, subject }), ...(hasPeriod(draft.kind) && { from, until: from && until }) }
})
const saves = ref(0)
// A look at a template stores no draft.
const isWorthSaving = () => !!draft.audience.id && !!draft.title.trim() && !!draft.body.trim() && (!!id.value || !isTemplateText.value)
const { save, changed, opened, stored: isStored } = useDraft(draft, kept, isWorthSaving, async () => {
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
  kept.finish()
  await router.push('/notices')
})
const confirming = ref(false)
const printsToo = ref(true)
const findStoredId = async () => ((await isStored()) ? id.value : undefined)
/** What must be chosen or filled in before publishing. */
const lacking = computed(() => {
  const { audience, kind, subject, from, until } = draft
  if (!audience.id) return '请先选择发布范围。'
  if (kind === 'publicity' && !subject) return '请先选择公示事项。'
  if (hasPeriod(kind) && !(from && until)) return '请先选择开始时间和结束时间。'
  if (hasPeriod(kind) && Date.parse(until!) <= Date.parse(from!)) return '结束时间应晚于开始时间。'
  const blanks = listBlanks(draft.title + draft.body)
  return blanks.length ? `还有 ${blanks.length} 处没有填写：${blanks.join('')}` : ''
})
const resultOf = computed(() => (draft.about?.type === 'motion' && body.value.subject === 'result' ? draft.about.id : undefined))
const check = useAction(async () => {
  if (lacking.value) throw new Refusal(422, 'invalid', lacking.value)
  const isSealedText = !!asked.motion && !id.value && !changed.value // nobody has typed in it, and its sheet is on the screen
  if (!(await isStored())) return
  if (isSealedText) await publish()
  else confirming.value = true
})
watch(lacking, () => (check.refused.value = undefined))
async function publish() {
  await want(api.POST('/api/v1/staff/notices/{id}/publish', { params: { path: { id: id.value! } }, body: {} }))
  kept.finish()
  if (confirming.value && printsToo.value) toPrint.add(id.value!)
  await router.push('/notices/' + id.value)
}
const refused = computed(() => check.refused.value ?? save.refused.value ?? review.refused.value ?? discard.refused.value)
</script>

<template>
  <LoadState :data="stored.data.value" :failed="stored.failed.value" thing="这份公告" @again="stored.refresh">
    <PageHead :title="draft.title || '写公告公示'" :estate-id="estateId">
      <template #crumb><RouterLink to="/notices">公告公示</RouterLink> / 新建 <span v-if="id && !changed" role="status">· 已保存</span></template>
      <button :disabled="save.busy.value || !draft.title || !draft.body" @click="save.run()">保存草稿</button>
      <button v-if="stored.data.value!.mayReview" :disabled="review.busy.value" @click="review.run">审核通过</button>
      <MenuButton words="更多"><button v-if="id" :disabled="discard.busy.value" @click="discard.run">删除草稿</button></MenuButton>
      <button class="go" :disabled="check.busy.value || kept.conflicts.length > 0 || uploading || !draft.title || !draft.body" @click="check.run">{{ draft.kind === 'publicity' ? '发布公示' : '发布' }}</button>
    </PageHead>
    <ActionNote class="note" :refused="refused" :done="review.done.value" />
    <TextWarnings v-if="!confirming" :title="draft.title" :body="draft.body" :from="body.from" :until="body.until" @tidied="draft.body = $event" />
    <KeptNote :kept="kept" />
    <div :key="kept.turn" class="cols">
      <NoticeForm v-model="draft" :own="stored.data.value!.own" :terms="stored.data.value!.terms" :today="today" :reach="reach" :end="end.data.value?.date" :refused="refused" :has-template="offersTemplates && purpose !== 'blank'" @typed="isTemplateText = false">
        <template v-if="offersTemplates" #template>
          <TemplatePicker
            v-model="purpose" :facts="{ ...factsOf(draft), telephone }" :estate-id="estateId"
            :part-id="asked.building ? String(asked.building) : undefined" :source-id="draft.about?.id" :has-own-text="!isTemplateText && !!(draft.title || draft.body)" @fill="fill"
          />
        </template>
        <NoticeFiles v-model="draft.file_ids" :notice-id="id" @uploading="uploading = $event" />
      </NoticeForm>
      <section class="previews" aria-label="预览">
        <div>
          <p class="caption"><b>手机</b> <span v-if="reach" class="soft">{{ reach.bound }} 套已绑定</span></p>
          <PhonePreview :draft="body" :issuer="reach?.issuer" />
        </div>
        <div>
          <p class="caption"><b>张贴</b> <span v-if="reach && reach.homes > reach.bound" class="soft">{{ reach.homes - reach.bound }} 套未绑定，请贴到单元门口</span></p>
          <NoticePoster :id="id" :result-of="resultOf" :saves="saves" :outdated="changed" />
        </div>
        <div v-if="draft.title && draft.body" class="below">
          <NoticeDownloads :title="draft.title" is-draft :is-result="!!resultOf" :find-id="findStoredId" />
          <p class="hint">发布前，图片和文件带“草稿”字样，没有二维码。</p>
        </div>
      </section>
    </div>
    <PublishDialog v-if="confirming" :title="draft.title" :audience="draft.audience" :building-ids="draft.building_ids" :run="publish" @close="confirming = false">
      <template #above>
        <TextWarnings :title="draft.title" :body="draft.body" :from="body.from" :until="body.until" />
        <div class="ticks"><label><input v-model="printsToo" type="checkbox" /> 同时下载张贴稿</label></div>
      </template>
      <p class="soft">{{ [draft.reference, body.publicity_days && `公示 ${body.publicity_days} 天`, `附件 ${draft.file_ids?.length ?? 0} 份`].filter(Boolean).join('，') }}</p>
      <p v-if="body.from && body.until"><b>{{ fullDayAndTime(body.from) }}至{{ fullDayAndTime(body.until) }}</b></p>
      <p v-for="(p, i) in paragraphsOf(draft.body)" :key="i">{{ p.words }}</p>
    </PublishDialog>
  </LoadState>
</template>

<style scoped>
.cols { grid-template-columns: minmax(0, 5fr) minmax(0, 6fr); }
.previews { display: grid; grid-template-columns: minmax(0, 3fr) minmax(0, 4fr); gap: 0 14px; padding: 12px 14px; border-radius: var(--radius); background: var(--track); }
.below { grid-column: 1 / -1; }
.caption { margin-bottom: 6px; }
@media (max-width: 1150px) { .cols { grid-template-columns: minmax(0, 1fr); } }
.note { margin-bottom: 14px; }
</style>
