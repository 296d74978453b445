<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { uploadFiles } from '../api/files'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import KeptNote from '../drafts/KeptNote.vue'
import { useKept } from '../drafts/useKept'
import ActionNote from '../parts/ActionNote.vue'
import FileField from '../parts/FileField.vue'
import { CODES } from '../words'
import CategoryChoice from './CategoryChoice.vue'
import DangerChoice from './DangerChoice.vue'
import OutwardFields from './OutwardFields.vue'
import ReporterPhone from './ReporterPhone.vue'
import { isLeadOnPaper, sayOutcome, stepWords, type Act, type Case, type Step } from './steps'

// One step of a case, written where the case stands.
const props = defineProps<{ case: Case; step: Exclude<Step, 'absorb'>; mergedId?: string }>() // with mergedId, a message goes to that case's reporter
const emit = defineEmits<{ taken: []; close: [] }>()
const id = props.mergedId ?? props.case.id
const words = stepWords(props.step)
const form = reactive<Act & { street_code?: string; about_community?: boolean }>({ text: words.usual ?? '' })
if (words.needs === 'department') form.department = props.case.department.code
const sorts = props.step === 'accept' || props.step === 'assign'
if (sorts) {
  form.category = props.case.category_choices?.length ? '' : props.case.category
  form.danger = ''
}
if (props.step === 'mark-danger' && props.case.danger) form.danger = props.case.danger
if (words.needs === 'secrecy') form.about_community = !!props.case.secret
const proposed = props.step === 'assign' || props.step === 'merge' ? { outward_text: props.case.outward_text, outward_place: props.case.outward_place } : {}
Object.assign(form, proposed)
if (words.needs === 'category') form.category = ''
const repliers = props.case.without_account?.filter((d) => !d.answered) ?? []
if (words.needs === 'replier') form.department = (repliers.find((d) => d.lead) ?? repliers[0])?.code
if (props.step === 'answer' && isLeadOnPaper(props.case)) form.in_own_name = true
if (props.step === 'direct-answer') form.direct = true
const closes = ['direct-answer', 'answer', 'refuse'].includes(props.step)
const isReachable = !!props.case.phone_masked || props.case.channel !== 'mini_program'
const knowsReporter = !props.case.secret || session.member!.role === 'street'
const mayTell = closes && isReachable && knowsReporter && session.member!.rights.includes('complaints.call_back')
if (mayTell) form.told = false
const files = ref<File[]>([])
const kept = useKept(`step ${id} ${props.step}`, form)
kept.open()

const departments = useQuery(async () => (words.needs === 'department' ? ((await want(api.GET('/api/v1/staff/departments'))).items ?? []) : []))
const unreachable = computed(() => departments.data.value?.find((d) => d.code === form.department && !d.has_account))
const streets = useQuery(async () => (words.needs === 'street' ? (await want(api.GET('/api/v1/staff/streets'))).items : []))
const otherStreets = computed(() => streets.data.value?.filter((s) => s.code !== props.case.street_code))

const effect = computed(() => {
  if (!props.case.overdue) return words.effect
  const changesCategory = sorts && form.category !== props.case.category
  return changesCategory ? '本件已超期，改分类后期限不变，仍算超期。' : (words.overdueEffect ?? words.effect)
})
const mayBeComplex = computed(() => props.step === 'assign' && !!props.case.complex_working_days && !form.danger)
const complexTerm = computed(() =>
  form.category === props.case.category ? ` ${props.case.complex_working_days} 个工作日` : '新类别的复杂事项期限',
)

/** Another category has its own department, unless the clerk then names one. */
function followCategory(code?: string) {
  if (words.needs === 'department') form.department = code === props.case.category ? props.case.department.code : ''
}

const take = useAction(async (more: Act = {}) => {
  const params = { path: { id } }
  const body = { ...form, ...more, file_ids: words.files ? await uploadFiles(files.value) : undefined }
  if (!mayBeComplex.value) delete body.complex // a kept draft may have the tick
  // Only an edit is sent: the server's own proposal follows a danger that is marked in this step.
  if (body.outward_text === proposed.outward_text) delete body.outward_text
  if (body.outward_place === proposed.outward_place) delete body.outward_place
  const route = props.step === 'message' ? 'messages' : props.step === 'direct-answer' ? 'answer' : props.step
  await want(api.POST(`/api/v1/staff/complaints/{id}/${route}`, { params, body }))
  kept.finish()
  emit('taken')
})
</script>

<template>
  <form class="step" @submit.prevent="take.run()">
    <CategoryChoice v-if="sorts" v-model="form.category" :close="props.case.category_choices" @update:model-value="followCategory" />
    <label v-if="words.needs === 'department'">承办单位
      <select v-model="form.department"><option v-if="form.category !== props.case.category" value="">按新的类别</option><option v-if="props.case.community" :value="props.case.community.code">{{ props.case.community.name }}（交给社区）</option><option v-for="d in departments.data.value" :key="d.code" :value="d.code">{{ d.name }}</option></select>
    </label>
    <p v-if="unreachable" class="late" role="status">{{ unreachable.name }}没有账号，收不到派单。派单后请打印交办单送去。</p>
    <CategoryChoice v-if="words.needs === 'category'" v-model="form.category" />
    <label v-if="words.needs === 'replier'">答复单位
      <select v-model="form.department" required><option v-for="d in repliers" :key="d.code" :value="d.code">{{ d.name }}（{{ d.lead ? '主办' : '协办' }}）</option></select>
    </label>
    <label v-if="words.needs === 'street'">转给哪个街道
      <select v-model="form.street_code" required><option v-for="s in otherStreets" :key="s.code" :value="s.code">{{ s.name }}</option></select>
    </label>
    <label v-if="words.needs === 'working_days'">延几个工作日<input v-model.number="form.working_days" type="number" min="1" /></label>
    <label v-if="words.needs === 'into'">并入哪一件的编号<input v-model="form.into" required /></label>
    <label v-if="words.needs === 'reason'">为什么不予受理，居民会看到
      <select v-model="form.reason" required><option v-for="(label, code) in CODES.refusal_reason" :key="code" :value="code">{{ label }}</option></select>
    </label>
    <label v-if="words.needs === 'result'">{{ props.case.lift_plan_id ? '回访结果（请问：这个答复您接受吗）' : '回访结果' }}
      <select v-model="form.result" required><option value="resolved">{{ sayOutcome(props.case, true) }}</option><option value="unresolved">{{ sayOutcome(props.case, false) }}</option><option value="unreached">没有联系上</option></select>
    </label>
    <DangerChoice v-if="sorts || words.needs === 'danger'" v-model="form.danger" :none="!sorts ? undefined : props.case.danger ? '不变：' + CODES.danger[props.case.danger] : props.case.unchecked ? '暂不确认' : '不是险情'" />
    <p v-if="mayBeComplex" class="ticks tell">
      <label><input v-model="form.complex" type="checkbox" /> 复杂事项，按{{ complexTerm }}办理</label>
      <span v-if="form.complex" class="soft">仍从反映时算起，居民会看到新的期限。</span>
    </p>
    <p v-if="words.needs === 'secrecy'" class="ticks tell">
      <label><input v-model="form.about_community" type="checkbox" :disabled="props.case.secret" /> 反映的是社区或者社区工作人员</label>
    </p>
    <p v-if="effect && !(form.direct && props.case.outside_record_id)">{{ effect }}</p>
    <p v-if="form.in_own_name">这将记为街道自己的答复。{{ props.case.department.name }}交回的答复，请返回后点“登记部门答复”。</p>
    <OutwardFields v-if="proposed.outward_text !== undefined" v-model:text="form.outward_text" v-model:place="form.outward_place" :is-secret="props.case.secret" />
    <label>{{ words.label }}<textarea v-model="form.text" rows="3" required maxlength="2000" autofocus /></label>
    <FileField v-if="words.files" v-model="files" :label="words.files" accept="image/jpeg,image/png" />
    <p v-if="mayTell" class="ticks tell">
      <label><input v-model="form.told" type="checkbox" /> 已告知本人</label>
      <ReporterPhone v-if="props.case.phone_masked" :id="id" />
      <span v-if="!props.case.phone_masked" class="soft">没有留电话。{{ props.case.needs_visit && !form.told ? '不勾的，列入今日待办，待上门告知。' : '' }}</span>
      <span v-else-if="!form.told" class="soft">不勾的，{{ props.case.channel === 'mini_program' ? '消息没有送到时，' : '' }}列入今日待办，待电话告知。</span>
    </p>
    <KeptNote :kept="kept" />
    <ActionNote :refused="take.refused.value" />
    <p class="ends">
      <button type="button" @click="$emit('close')">返回</button>
      <template v-if="step === 'decide-extension'">
        <button type="button" :disabled="take.busy.value || !form.text" @click="take.run({ granted: false })">不同意</button>
        <button type="button" class="go" :disabled="take.busy.value || !form.text" @click="take.run({ granted: true })">同意延期</button>
      </template>
      <button v-else class="go" :disabled="take.busy.value">{{ words.needs !== 'secrecy' ? words.words : form.about_community ? '标为对社区的意见' : '改为保密' }}</button>
    </p>
  </form>
</template>

<style scoped>
.step { display: grid; gap: 10px; background: var(--wait-soft); border-radius: var(--radius); padding: 12px 16px; }
.tell { display: flex; flex-wrap: wrap; align-items: center; gap: 10px; margin: 0; }
</style>
