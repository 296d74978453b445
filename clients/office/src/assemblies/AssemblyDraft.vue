<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { useDraft } from '../api/draft'
import { useQuery } from '../api/query'
import { lawfulStart, postpone } from '../motions/draft'
import DraftDeeds from '../motions/DraftDeeds.vue'
import MotionFiles from '../motions/MotionFiles.vue'
import { loadEstateName } from '../motions/origin'
import PublishChecks from '../motions/PublishChecks.vue'
import RollCheck from '../motions/RollCheck.vue'
import KeptNote from '../drafts/KeptNote.vue'
import { useKept } from '../drafts/useKept'
import ActionNote from '../parts/ActionNote.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import AssemblyBasics from './AssemblyBasics.vue'
import { draftOf, movePlace, nameQuestions, newAssembly, questionsOf, storeDraft } from './draft'
import type { AssemblyDraft, Stored } from './draft'
import PaperPreview from './PaperPreview.vue'
import QuestionForm from './QuestionForm.vue'
import QuestionList from './QuestionList.vue'
import { numbered } from './questions'
import { TEMPLATES, type TemplateName } from './templates'

// Drafts an assembly, and a single motion with options, such as a run-off.
const props = defineProps<{ id?: string }>()
const route = useRoute()
const router = useRouter()

const template = String(route.query.template) in TEMPLATES ? (route.query.template as TemplateName) : 'none'
const askedEstate = String(route.query.estate ?? '')
const estate = ref(askedEstate)
const place = ref('')
const draft = reactive(newAssembly(template, estate.value))
const stored = reactive<Stored>({ id: '', single: false, questions: {} })
const fileIds = reactive<Record<string, string[]>>({}) // by the key of a question
const files = ref<InstanceType<typeof MotionFiles>>()
const at = ref(0)
const question = computed(() => draft.motions[at.value]!)
let known = '' // the draft that the form already holds
const kept = useKept(
  'assemblies',
  { draft, estate },
  {
    draftId: () => stored.id,
    variant: template + estate.value,
    normalize: (state) => nameQuestions(state.draft as AssemblyDraft, stored),
  },
)
watch(
  () => kept.turn,
  () => (at.value = 0),
)

const loaded = useQuery(async () => {
  if (!props.id && known) {
    await isStored()
    return void location.reload() // from a draft to an empty one
  }
  if (!props.id) {
    place.value = await loadEstateName(askedEstate)
    movePlace(draft, '', place.value)
    opened()
  }
  if (!props.id || props.id === known) return null
  const motion = await want(api.GET('/api/v1/staff/motions/{id}', { params: { path: { id: props.id } } }))
  if (motion.status !== 'draft') return void (await router.replace('/motions/' + motion.id))
  stored.id = motion.id
  stored.single = motion.method !== 'assembly'
  for (const q of questionsOf(motion)) {
    stored.questions[q.id] = q.id
    fileIds[q.id] = q.file_ids ?? []
  }
  estate.value = motion.estate_id
  Object.assign(draft, draftOf(motion))
  opened()
  await check()
  known = motion.id
  return motion
})

/** What keeps the draft from being stored. */
const unfilled = computed(() => {
  if (!draft.scope.id) return '请选择表决范围'
  if (!draft.title.trim()) return '请填写名称'
  const blank = draft.motions.findIndex((q) => !q.title.trim() || !q.question.trim())
  return blank < 0 ? '' : `请填写第 ${blank + 1} 项议题的名称和表决问题`
})

const checked = ref<Schema['StaffPreflightBody']>()
async function check() {
  checked.value = await want(api.GET('/api/v1/staff/motions/{id}/preflight', { params: { path: { id: stored.id } } }))
}
const {
  save,
  changed,
  saveSoon,
  opened,
  stored: isStored,
} = useDraft(
  draft,
  kept,
  () => !unfilled.value,
  async () => {
    await storeDraft(draft, stored)
    known = stored.id
    if (route.path === '/assemblies/new') await router.replace(`/assemblies/${known}/draft`) // unless one has left
    await check()
  },
)

// The API only warns of these; the console publishes nobody's name without their consent.
const REQUIRED = ['candidate_unlinked', 'consent_missing']
const preflight = computed(() => {
  if (!checked.value) return undefined
  const { missing, warnings } = checked.value
  const textless = draft.motions
    .filter((q) => q.subject === 'rules' && !q.text.trim() && !fileIds[q.key]?.length)
    .map((q) => ({ code: 'text_missing', message: `“${q.title}”尚未填写草案全文或上传附件，业主无法查阅` }))
  return {
    ...checked.value,
    missing: [...missing, ...warnings.filter((w) => REQUIRED.includes(w.code))],
    warnings: [...warnings.filter((w) => !REQUIRED.includes(w.code)), ...textless],
  }
})
const isUnsaved = computed(() => changed.value || save.busy.value || !!files.value?.busy)
const settled = computed(() => !!stored.id && !isUnsaved.value)
const isCheckingRoll = ref(false)

function remove() {
  const removed = at.value
  at.value = Math.max(0, removed - 1)
  draft.motions.splice(removed, 1)
}
</script>

<template>
  <LoadState :data="loaded.data.value" :failed="loaded.failed.value" thing="这份草稿" @again="loaded.refresh">
    <PageHead :title="draft.title || '新建业主大会'" :estate-id="estate">
      <template #crumb>
        <RouterLink to="/motions">表决</RouterLink> / {{ stored.single ? '草稿' : '新建业主大会' }}
        <span v-if="settled" role="status">· 已保存</span>
      </template>
      <span v-if="unfilled" class="lacking">{{ unfilled }}</span>
      <span v-else-if="preflight?.missing.length" class="lacking">尚有 {{ preflight.missing.length }} 项必办事项</span>
      <span v-else-if="preflight?.questions.length" class="lacking"
        >名册尚有 {{ preflight.questions.length }} 项待确认</span
      >
      <DraftDeeds
        :id="stored.id"
        :draft="draft"
        :preflight="preflight"
        :recheck="check"
        :save="save.run"
        :may-save="!unfilled && !save.busy.value"
        :is-unsaved="isUnsaved"
        @discarding="changed = false"
        @check-roll="isCheckingRoll = true"
        @close-at="draft.closes_at = $event"
      />
    </PageHead>
    <ActionNote class="note" :refused="save.refused.value" />
    <KeptNote :kept="kept" />
    <div :key="kept.turn" class="cols">
      <div class="stack">
        <AssemblyBasics
          v-model="draft"
          v-model:estate="estate"
          v-model:place="place"
          :template="loaded.data.value ? undefined : template"
          @placed="saveSoon(0)"
          @replaced="at = 0"
        />
        <QuestionList v-if="!stored.single" v-model="draft.motions" v-model:at="at" :place="place" />
      </div>
      <div class="stack">
        <QuestionForm
          :key="question.key"
          v-model="draft.motions[at]!"
          :heading="numbered(question.title, at, draft.motions.length)"
          :estate="estate"
          :scope="draft.scope"
          :single="stored.single"
          :removable="draft.motions.length > 1"
          @remove="remove"
        />
        <PublishChecks
          :estate="estate"
          :back="stored.id"
          :preflight="preflight"
          :lawful-start="lawfulStart()"
          by-owner
          :recheck="check"
          @postpone="postpone(draft)"
        />
        <RollCheck
          v-if="stored.id"
          :id="stored.id"
          :asking="isCheckingRoll"
          :asked="check"
          @close="isCheckingRoll = false"
        />
      </div>
      <div class="stack">
        <PaperPreview :id="stored.id" :disabled="!settled" />
        <MotionFiles
          v-if="stored.questions[question.key]"
          :id="stored.questions[question.key]!"
          :key="question.key"
          ref="files"
          title="本议题的附件"
          :model-value="fileIds[question.key] ?? []"
          @update:model-value="fileIds[question.key] = $event"
        />
      </div>
    </div>
  </LoadState>
</template>

<style scoped>
.cols {
  grid-template-columns: 310px minmax(0, 1fr) 264px;
}
.note {
  margin-bottom: 14px;
}
.lacking {
  align-self: center;
  color: var(--ink-2);
  font-size: 13px;
}
</style>
