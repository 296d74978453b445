<script setup lang="ts">
import { computed, reactive, ref, shallowRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { useDraft } from '../api/draft'
import { useQuery } from '../api/query'
import { hasQuestions } from '../assemblies/questions'
import KeptNote from '../drafts/KeptNote.vue'
import { useKept } from '../drafts/useKept'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { yuan } from '../words'
import { draftOf, lawfulStart, newDraft, postpone, setMatter, wordingOf, type Draft } from './draft'
import DraftDeeds from './DraftDeeds.vue'
import DraftForm from './DraftForm.vue'
import MotionFiles from './MotionFiles.vue'
import { loadOrigin, type VotedScheme } from './origin'
import PublishChecks from './PublishChecks.vue'
import QuestionnaireField from './QuestionnaireField.vue'
import RollCheck from './RollCheck.vue'
import { matterOf } from './subjects'

const props = defineProps<{ id?: string }>()
const route = useRoute()
const router = useRouter()

const id = ref('')
const fileIds = ref<string[]>([])
const surveyId = ref<string>()
const files = ref<InstanceType<typeof MotionFiles>>()
let known = '' // the draft that the form already holds
const estate = ref('')
const draft = reactive<Draft>(newDraft())
const asked = { ...route.query }
const variant = [asked.estate, asked.kind, asked.scheme, asked.building].join('')
const kept = useKept('motions', { draft, estate }, { draftId: () => id.value, variant })

// A scheme's words stand in a new draft as long as its matter and scope are the scheme's.
const scheme = shallowRef<VotedScheme>()
const isOnScheme = computed(() => draft.subject === 'scheme' && draft.scope.id === scheme.value?.scope.id)
watch(isOnScheme, (isOn) => {
  if (id.value) return
  const { words } = scheme.value!
  if (isOn) Object.assign(draft, words, { summary: draft.summary || words.summary, text: draft.text || words.text })
  else for (const field of ['title', 'question', 'summary', 'text'] as const) if (draft[field] === words[field]) draft[field] = ''
}, { flush: 'sync' })

async function begin() {
  const origin = await loadOrigin(asked)
  if (origin.motionId) return void (await router.replace(`/motions/${origin.motionId}/draft`))
  estate.value = origin.estate
  draft.scope = { ...origin.scope }
  if (origin.scheme) setMatter(draft, 'scheme', origin.place)
  else if (asked.kind === 'willingness') setMatter(draft, 'willingness', origin.place)
  scheme.value = origin.scheme
  opened()
  return null
}

const stored = useQuery(async () => {
  if (!props.id && known) { // from a draft to 新建表决, which begins with an empty one
    if (changed.value) await save.run()
    return void location.reload()
  }
  if (!props.id) return begin()
  if (props.id === known) return null
  const motion = await want(api.GET('/api/v1/staff/motions/{id}', { params: { path: { id: props.id } } }))
  if (motion.status !== 'draft') return void (await router.replace('/motions/' + motion.id))
  if (hasQuestions(motion) || motion.assembly_id) return void (await router.replace(`/assemblies/${motion.assembly_id ?? motion.id}/draft`))
  id.value = motion.id
  estate.value = motion.estate_id
  fileIds.value = motion.file_ids ?? []
  surveyId.value = motion.survey_id
  Object.assign(draft, draftOf(motion))
  opened()
  await askPreflight()
  known = motion.id
  return motion
})

// What publishing would meet.
const preflight = ref<Schema['StaffPreflightBody']>()
const complete = computed(() => draft.scope.id !== '' && matterOf(draft) !== '' && draft.title.trim() !== '' && !!draft.question?.trim())

async function askPreflight() {
  preflight.value = await want(api.GET('/api/v1/staff/motions/{id}/preflight', { params: { path: { id: id.value } } }))
}

const { save, changed, saveSoon, opened, stored: isStored } = useDraft(draft, kept, () => complete.value, async () => {
  const body = { ...draft, text: draft.text.trim() ? draft.text : wordingOf(draft) }
  if (!id.value && isOnScheme.value) await draftOnScheme(scheme.value!.id)
  if (id.value) await want(api.PUT('/api/v1/staff/motions/{id}', { params: { path: { id: id.value } }, body }))
  else id.value = known = (await want(api.POST('/api/v1/staff/motions', { body }))).id
  if (route.path === '/motions/new') await router.replace({ path: `/motions/${id.value}/draft`, query: route.query }) // unless one has left
  await askPreflight()
})

/** Has the server create the draft, which ties it to the scheme's present version. */
async function draftOnScheme(schemeId: string) {
  const body = { kind: 'ordinary' as const, opens_at: draft.opens_at, closes_at: draft.closes_at, door_list: draft.door_list }
  known = (await want(api.POST('/api/v1/staff/schemes/{id}/motion', { params: { path: { id: schemeId } }, body }))).id
  try {
    // Its version counts as seen only when it is read before the form holds it.
    await want(api.GET('/api/v1/staff/motions/{id}', { params: { path: { id: known } } }))
  } finally {
    id.value = known
  }
}

const isCheckingRoll = ref(false)
const isPoll = computed(() => draft.kind === 'willingness')
const storeForId = async () => ((await isStored()) ? id.value : '')
</script>

<template>
  <LoadState :data="stored.data.value" :failed="stored.failed.value" thing="这份草稿" @again="stored.refresh">
    <PageHead :title="draft.title || (isPoll ? '新建意愿征询' : '新建表决')" :estate-id="estate">
      <template #crumb><RouterLink to="/motions">表决</RouterLink> / 新建 <span v-if="id && !changed" role="status">· 已保存</span></template>
      <DraftDeeds
        :id="id" :draft="draft" :preflight="preflight" :recheck="askPreflight" :save="save.run" :may-save="complete && !save.busy.value"
        :is-unsaved="changed || save.busy.value || !!files?.busy" @discarding="changed = false" @check-roll="isCheckingRoll = true"
        @close-at="draft.closes_at = $event"
      />
    </PageHead>
    <ActionNote class="note" :refused="save.refused.value" />
    <KeptNote :kept="kept" />
    <p v-for="lift in preflight?.lift_plans" :key="lift.plan_id" class="soft note">票上另写明各户的出资：{{ lift.title }}（第{{ lift.version }}版），总价{{ yuan(lift.cost_fen) }}元。</p>
    <div :key="kept.turn" class="cols">
      <DraftForm v-model="draft" v-model:estate="estate" :refused="save.refused.value" @placed="saveSoon(0)">
        <template #poll><QuestionnaireField :draft="draft" :survey-id="surveyId" :store="storeForId" :disabled="!complete" /></template>
        <template #more><MotionFiles v-if="id" :id="id" ref="files" v-model="fileIds" class="w" /></template>
      </DraftForm>
      <div class="stack">
        <PublishChecks :estate="estate" :back="id" :preflight="preflight" :lawful-start="lawfulStart()" :by-owner="!isPoll" :recheck="askPreflight" @postpone="postpone(draft)" />
        <RollCheck v-if="id" :id="id" :asking="isCheckingRoll" :asked="askPreflight" @close="isCheckingRoll = false" />
      </div>
    </div>
  </LoadState>
</template>

<style scoped>
.cols { grid-template-columns: minmax(0, 1fr) 400px; }
.note { margin-bottom: 14px; }
</style>
