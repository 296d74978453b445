<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { uploadFile } from '../api/files'
import { useQuery } from '../api/query'
import { Refusal } from '../api/refusal'
import ScopeFields from '../motions/ScopeFields.vue'
import KeptNote from '../drafts/KeptNote.vue'
import { useKept } from '../drafts/useKept'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { checkFields } from '../parts/fields'
import ContentChoice from './ContentChoice.vue'
import FundFields from './FundFields.vue'
import { draftOf, newDraft, type Draft } from './scheme'

// A new scheme, or another version of one that residents have already seen.
const props = defineProps<{ id?: string }>()
const router = useRouter()
const draft = reactive<Draft>(newDraft())
const { query } = useRoute()
const asked = String(query.estate ?? '')
const building = String(query.building ?? '')
const scope = ref<{ type: 'estate' | 'building' | 'unit'; id: string }>({ type: building ? 'building' : 'estate', id: building || asked })
const estate = ref(asked)
const reason = ref('')
const drawings = ref<File[]>([])
const kept = useKept('schemes', { draft, scope, estate, reason }, { draftId: () => props.id, variant: asked + building })
if (!props.id) kept.open()

const stored = useQuery(async () => {
  if (!props.id) return null
  const scheme = await want(api.GET('/api/v1/staff/schemes/{id}', { params: { path: { id: props.id } } }))
  Object.assign(draft, draftOf(scheme))
  estate.value = scheme.estate_id
  scope.value = { type: scheme.scope.type, id: scheme.scope.id }
  kept.open()
  return scheme
})
const wasShown = computed(() => !!stored.data.value?.published_at)
const estimate = computed(() => draft.contents.reduce((sum, c) => sum + (c.state === 'planned' ? (c.estimate_fen ?? 0) : 0), 0))

const fields = ref<HTMLElement>()
const save = useAction(async (thenPublish: boolean) => {
  if (!checkFields(fields.value)) return
  if (thenPublish && !draft.contents.length) throw new Refusal(422, 'invalid', '请先勾选改造内容。')
  if (draft.funds.some((f) => !f.source || (f.source === 'fiscal' && !f.ground))) throw new Refusal(422, 'invalid', '请选择每笔资金的来源；财政资金还要选择出资依据。')
  for (const file of drawings.value.splice(0)) draft.drawings.push({ file_id: await uploadFile(file), title: file.name.slice(0, 100) })
  const { starts_on, ends_on, ...rest } = draft
  const body = { ...rest, ...(starts_on && { starts_on }), ...(ends_on && { ends_on }) }
  const scheme = props.id
    ? await want(api.PUT('/api/v1/staff/schemes/{id}', { params: { path: { id: props.id } }, body: { ...body, ...(reason.value.trim() && { reason: reason.value.trim() }) } }))
    : await want(api.POST('/api/v1/staff/schemes', { body: { ...body, scope: scope.value } }))
  kept.finish()
  await router.push({ path: '/schemes/' + scheme.id, query: thenPublish ? { do: 'publish' } : {} })
})
const canSave = computed(() => !save.busy.value && !!draft.title.trim() && !!scope.value.id && (!wasShown.value || !!reason.value.trim()))
const placed = (name: string) => {
  if (name && (!draft.title || draft.title.endsWith('改造方案'))) draft.title = name + '改造方案'
}
</script>

<template>
  <LoadState :data="stored.data.value" :failed="stored.failed.value" thing="这个方案" @again="stored.refresh">
    <PageHead :title="draft.title || '新建方案'" :estate-id="estate">
      <template #crumb><RouterLink to="/schemes">改造方案</RouterLink> / {{ id ? '修改' : '新建' }}</template>
      <button :disabled="!canSave" @click="save.run(false)">保存</button>
      <button class="go" :disabled="!canSave" @click="save.run(true)">公布并公示</button>
    </PageHead>
    <ActionNote class="note" :refused="save.refused.value" />
    <KeptNote :kept="kept" />
    <div :key="kept.turn" ref="fields" class="cols">
      <ContentChoice v-model="draft.contents" :scope="scope" />
      <div class="stack">
        <section class="card">
          <div class="form">
            <ScopeFields v-if="!id" v-model="scope" v-model:estate="estate" question="改造对象" @placed="placed" />
            <label v-if="wasShown" class="w">居民已经看过上一版，写明为什么改<input v-model="reason" maxlength="500" /></label>
            <label class="w">标题<input v-model="draft.title" maxlength="100" /></label>
            <label class="w">改造范围<input v-model="draft.coverage" maxlength="500" placeholder="例如：1栋屋面和楼梯间" /></label>
            <label class="w">重点<input v-model="draft.focus" maxlength="500" placeholder="例如：屋面防水" /></label>
            <DateField v-model="draft.starts_on" label="开工" />
            <DateField v-model="draft.ends_on" label="完工" />
            <label class="w">推进措施<textarea v-model="draft.measures" rows="2" maxlength="2000" /></label>
            <FileField v-model="drawings" class="w" label="图纸（图片或者 PDF）" />
          </div>
        </section>
        <FundFields v-model="draft.funds" :estimate="estimate" />
      </div>
    </div>
  </LoadState>
</template>

<style scoped>
.cols { grid-template-columns: minmax(0, 1.5fr) minmax(0, 1fr); }
.note { margin-bottom: 14px; }
</style>
