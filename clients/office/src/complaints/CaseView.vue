<script setup lang="ts">
import { computed, onMounted, onUnmounted, ref } from 'vue'
import CorrectButton from '../corrections/CorrectButton.vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import DayStrip from '../parts/DayStrip.vue'
import { daysOf } from '../parts/days'
import LoadState from '../parts/LoadState.vue'
import MenuButton from '../parts/MenuButton.vue'
import RevealDialog from '../parts/RevealDialog.vue'
import { CODES, dateOf, dayAndTime } from '../words'
import AbsorbForm from './AbsorbForm.vue'
import CaseHistory from './CaseHistory.vue'
import CaseSummary from './CaseSummary.vue'
import ContractorNote from './ContractorNote.vue'
import HandoverNote from './HandoverNote.vue'
import MediationCard from './MediationCard.vue'
import MergedReport from './MergedReport.vue'
import OutwardNote from './OutwardNote.vue'
import ReporterHomes from './ReporterHomes.vue'
import ReportFiles from './ReportFiles.vue'
import { isByStaff, isOpen, isUnassigned, isUnresolved, sayHidden, sayOutcome, stepsFor, stepWords, type Case, type Step } from './steps'
import StepForm from './StepForm.vue'
import UncheckedNote from './UncheckedNote.vue'
import UntoldNote from './UntoldNote.vue'

const props = defineProps<{ id: string }>()
const emit = defineEmits<{ changed: []; transferred: [number: string] }>()

const opened = useQuery(() => want(api.GET('/api/v1/staff/complaints/{id}', { params: { path: { id: props.id } } })))
const c = computed(() => opened.data.value)
const offer = computed(() => c.value && stepsFor(c.value, session.member!))
const steps = computed(() => offer.value?.steps ?? [])
const MOST_BUTTONS = 3 // the other steps stand under 更多
const taking = ref<Step>()
const writingTo = ref<string>() // the merged case to whose reporter a message goes
const correcting = ref(false)
function begin(step: Step, mergedId?: string) {
  taking.value = step
  writingTo.value = mergedId
}
const revealing = ref(false)
const KEYS: Partial<Record<string, Step>> = { a: 'answer', p: 'assign' }
const keyOf = (step: Step) => Object.entries(KEYS).find(([, s]) => s === step)?.[0]?.toUpperCase()

function key(event: KeyboardEvent) {
  const step = KEYS[event.key.toLowerCase()]
  const typing = /INPUT|TEXTAREA|SELECT/.test((event.target as Element).tagName) || event.ctrlKey || event.altKey || event.metaKey
  if (!step || typing || !steps.value.includes(step)) return
  event.preventDefault()
  begin(step)
}
onMounted(() => addEventListener('keydown', key))
onUnmounted(() => removeEventListener('keydown', key))

/** The building is said once, also where the place repeats it. */
const placeOf = ({ estate, building, place }: Case) =>
  [estate || '未指明小区', place?.startsWith(building ?? '') ? '' : building, place].filter(Boolean).join(' ')

const days = useQuery(async () => {
  if (!c.value || c.value.danger) return []
  const [filed, due] = [dateOf(c.value.filed_at), dateOf(c.value.due_at)]
  const query = { year: Number(filed.slice(0, 4)), until_year: Number(due.slice(0, 4)) }
  const holidays = await want(api.GET('/api/v1/staff/calendar/holidays', { params: { query } }))
  const named = new Map(holidays.items.map((h) => [h.date, h.isOffDay]))
  return daysOf(filed, due, dateOf(), named)
})
const running = computed(() => !!c.value && isOpen(c.value))
const isSharedWithStreet = computed(() => session.member!.role === 'community' && !!c.value && isUnassigned(c.value) && !c.value.outside_record_id && steps.value.includes('direct-answer'))
const isOutsider = computed(() => session.member!.role === 'community' && !!c.value?.secret)
const additions = computed(() => c.value?.steps.filter((s) => s.step === 'message' && s.by === 'resident') ?? [])
// The note on unchecked reports then has the report's own files.
const isFilingUnchecked = computed(() => !!c.value?.unchecked && c.value.steps[0]?.by === 'resident' && Date.parse(c.value.steps[0].at) >= Date.parse(c.value.unchecked.since))
const related = computed(() => c.value?.related.filter((other) => other.relation !== 'absorbed') ?? [])
const hasMerged = computed(() => !!c.value?.merged_reports?.length)
const revealsAdditions = computed(() => hasMerged.value || additions.value.length > 0)
const revealsDoor = ref(false) // of a case that was made of a survey remark
const RELATIONS: Record<string, string> = { merged_into: '已并入', split_from: '拆分自', split_off: '已分出' }

async function reveal(reason: string) {
  const whole = await want(api.POST('/api/v1/staff/complaints/{id}/reveal', { params: { path: { id: props.id } }, body: { reason } }))
  const reports = [whole, ...(whole.merged ?? [])]
  revealsDoor.value = reports.some((one) => one.door)
  return reports.map((one) => [
    ...(hasMerged.value ? [one.number] : []), one.name, one.phone, one.place,
    ...(revealsDoor.value ? [one.door ?? ''] : []),
    ...(revealsAdditions.value ? [(one.additions ?? []).join('；')] : []),
  ])
}

async function taken() {
  if (taking.value === 'transfer') return emit('transferred', c.value!.number)
  taking.value = undefined
  await changed()
}
/** If this case was merged away, the list waits: it could open another case in place of the results. */
async function absorbed() {
  await opened.refresh()
  if (running.value) emit('changed')
}
async function changed() {
  await opened.refresh()
  emit('changed')
}
</script>

<template>
  <section class="card">
    <LoadState :data="c" :failed="opened.failed.value" thing="这件投诉" @again="opened.refresh">
      <template v-if="c">
        <p class="soft">{{ c.number }}　{{ placeOf(c) }}　{{ c.anonymous ? sayHidden(c) : c.contact_masked }} <span v-if="c.secret" class="tag late">保密</span> <span v-if="c.callable" class="tag done">可以打电话</span> <span v-if="c.about_community" class="tag note">对社区的意见</span> <span v-if="c.lift_plan_id" class="tag note">对电梯方案的意见</span></p>
        <h2 class="words">{{ c.summary || c.text }} <span v-if="c.summary" class="tag note">工作人员记录</span> <span class="tag wait">{{ CODES.complaint_status[c.status] }}</span> <span v-if="c.danger" class="tag late">险情：{{ CODES.danger[c.danger] }}</span> <span v-if="c.me_too" class="tag note">{{ c.me_too }} 位邻居也遇到</span></h2>
        <ReporterHomes v-if="c.reporter_homes" :homes="c.reporter_homes" />
        <p v-if="running && c.danger && c.hides_door" class="told">
          这个险情不是本人或街道提出的，本人门牌仍然隐去。
          <button v-if="c.actions.includes('pass-on')" class="link" @click="begin('mark-danger')">确认是险情，给出门牌</button>
          <template v-else>需要门牌的，请马上联系街道。</template>
        </p>
        <OutwardNote v-if="c.actions.includes('pass-on') && taking !== 'assign' && taking !== 'merge'" :report="c" @changed="changed" />
        <ReportFiles v-if="!isFilingUnchecked" :id="id" :files="c.files" />
        <UncheckedNote v-if="c.unchecked" :case="c" :unchecked="c.unchecked" @mark="begin('mark-danger')" @changed="changed" />
        <CaseSummary v-if="c.actions.includes('summarize')" :id="id" :summary="c.summary" :asks="running" @changed="changed" />
        <UntoldNote v-for="reporter in c.untold" :key="reporter.complaint_id" :reporter="reporter" :is-merged="reporter.complaint_id !== id" @changed="changed" />
        <p v-if="c.danger && c.emergency_numbers.length" class="told late">先打电话：{{ c.emergency_numbers.map((n) => `${n.label} ${n.number}`).join('、') }}</p>
        <p v-if="c.suspected_danger && !c.danger" class="told">
          <b>疑似险情：{{ CODES.danger[c.suspected_danger] }}。</b>居民回答当时已没有危险，按普通诉求办理。{{ running ? '核实有危险的，请点“标为险情”。' : '' }}
        </p>
        <p v-if="c.last_message === 'resident' && !c.to_pass_on" class="told ok said"><b>居民有补充：</b>{{ additions[additions.length - 1]?.text || '照片，见办理经过' }}</p>
        <p v-else-if="c.last_message === 'staff'" class="told">已给居民留言，尚未回话。期限照常计算。</p>
        <p v-if="isUnresolved(c)" class="told">回访时居民说没有解决。要继续办的，由街道点“撤回答复”，本件恢复办理。</p>
        <ContractorNote v-if="c.contractors?.length" :key="c.contractor_text" :contractors="c.contractors" :text="c.contractor_text" />
        <HandoverNote v-if="running" :id="id" :number="c.number" :departments="c.without_account" :printable="c.actions.includes('handover')">
          <b v-if="c.wordless && !c.summary">请先记下是什么事，否则交办单上没有内容。</b>
        </HandoverNote>
        <p v-if="related.length" class="related">
          <RouterLink v-for="other in related" :key="other.id + other.relation" :to="{ path: '/complaints/' + other.id, query: $route.query }">{{ RELATIONS[other.relation] }} {{ other.number }}</RouterLink>
        </p>
        <p v-if="c.outside_record_id && c.actions.includes('direct-answer')" class="told">
          业主对线下登记有异议，答复以前不能据此继续办理。由没有参与登记的街道人员答复；其他人的答复先记为“拟答复”，第二个人也答复后才发给居民，两人中须有一名来自街道。登记有误的，请先撤回登记。
          <RouterLink class="button" :to="`/estates/${c.estate_id}?do=check_record`">查看登记</RouterLink>
        </p>
        <p v-if="c.survey_id && c.actions.includes('direct-answer')" class="told">
          业主否认代录的改造意愿。请先在问卷页面的“待核实”里核实，再答复。
          <RouterLink :to="`/surveys/${c.survey_id}`">查看问卷</RouterLink>
        </p>
        <p v-if="c.street_only && !offer?.next" class="told">{{ c.street_only }}，由街道安排办理。</p>
        <p v-if="isSharedWithStreet" class="told ok">这一件在街道的待办里，街道尚未派单。社区能办的，可以直接答复；不答复的，由街道安排。</p>
        <p v-if="c.resolved !== undefined" class="told">居民的评价：{{ c.stars ? c.stars + '星，' : '' }}{{ sayOutcome(c, c.resolved) }}</p>
        <p v-if="c.robot_note" class="told">{{ c.robot_note }}</p>
        <div class="term">
          <div v-if="running">
            <DayStrip v-if="days.data.value?.length" :days="days.data.value" />
            <p>{{ c.promise || '尚未派单' }}<b v-if="c.danger" class="late">，{{ dayAndTime(c.due_at) }} 前要到场处理</b></p>
          </div>
          <p v-if="c.category_choices?.length"><b>分类待定</b><br /><span class="soft">有两个分类都相近，请街道在受理时选择。</span></p>
          <div v-else>
            <p><b>{{ c.category_label }}</b>　{{ (c.progress ?? c).department.name }}</p>
            <details v-if="c.clause && !c.progress" class="soft"><summary>职责依据</summary>“{{ c.clause }}”</details>
          </div>
        </div>
        <AbsorbForm v-if="taking === 'absorb'" :case="c" @changed="absorbed" @close="taken" />
        <StepForm v-else-if="taking && !writingTo" :key="taking" :case="c" :step="taking" @taken="taken" @close="taking = undefined" />
        <p v-else class="acts">
          <button v-for="step in steps.slice(0, MOST_BUTTONS)" :key="step" :class="{ go: step === offer?.next && !taking && !c.to_pass_on }" @click="begin(step)">{{ stepWords(step).words }} <span v-if="keyOf(step)" class="key-cap" aria-hidden="true">{{ keyOf(step) }}</span></button>
          <MenuButton v-if="!isOutsider || steps.length > MOST_BUTTONS" words="更多" class="more-steps">
            <button v-for="step in steps.slice(MOST_BUTTONS)" :key="step" @click="begin(step)">{{ stepWords(step).words }}</button>
            <button v-if="!isOutsider" @click="revealing = true">查看联系方式</button>
            <CorrectButton v-if="session.member!.rights.includes('complaints.file') && !isOutsider" :id="id" of="complaints" :name="c.number" @corrected="taken" />
          </MenuButton>
        </p>
        <MergedReport v-for="report in c.merged_reports" :key="report.id" :report="report" @changed="changed">
          <CaseSummary v-if="report.wordless && (!report.secret || session.member!.role === 'street')" :id="report.id" :summary="report.summary" :asks="running" @changed="changed" />
          <StepForm v-if="taking && writingTo === report.id" :case="c" step="message" :merged-id="report.id" @taken="taken" @close="taking = undefined" />
          <button v-else-if="isOpen(c.progress ?? c) && report.channel === 'mini_program'" class="link" @click="begin('message', report.id)">给这位居民留言</button>
        </MergedReport>
        <div class="history-head">
          <h3>办理经过</h3>
          <button v-if="c.steps.some(isByStaff)" class="link" :aria-pressed="correcting" @click="correcting = !correcting">记录有误</button>
        </div>
        <CaseHistory :id="id" :steps="c.steps" :correcting="correcting" @corrected="changed" />
        <MediationCard v-if="session.member!.rights.includes('complaints.mediate') && !isOutsider" :id="id" />
        <RevealDialog v-if="revealing" title="联系方式" :headings="[...(hasMerged ? ['编号'] : []), '姓名', '电话', '地点', ...(revealsDoor ? ['留言的住户'] : []), ...(revealsAdditions ? ['居民的补充'] : [])]" :reveal="reveal" @close="revealing = false" />
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.card h2.words { display: block; font-size: 18px; margin: 4px 0 12px; }
.term { display: grid; grid-template-columns: 1fr 1fr; gap: 28px; margin-bottom: 14px; }
.acts { padding-bottom: 14px; border-bottom: 1px solid var(--line); flex-wrap: wrap; }
.acts { position: relative; }
.more-steps :deep(.entries) { right: auto; left: 0; }
.more-steps .correct { align-self: stretch; margin: 0; }
.more-steps .correct :deep(button) { width: 100%; padding: 6px 15px; color: inherit; text-align: left; text-decoration: none; }
.related, .told { margin-bottom: 12px; }
.related { display: flex; flex-wrap: wrap; gap: 14px; }
.history-head { display: flex; align-items: baseline; justify-content: space-between; }
.related a { color: var(--brand); text-decoration: underline; }
.said { white-space: pre-wrap; overflow-wrap: anywhere; }
h3 { font-size: 14px; margin: 14px 0 6px; }
@media screen and (max-width: 600px) {
  .term { grid-template-columns: minmax(0, 1fr); gap: 10px; }
}
</style>
