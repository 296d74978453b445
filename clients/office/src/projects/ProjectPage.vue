<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { saveFile } from '../api/files'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import CorrectButton from '../corrections/CorrectButton.vue'
import CollectionsCard from '../collections/CollectionsCard.vue'
import EndingList from '../endings/EndingList.vue'
import ActionNote from '../parts/ActionNote.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import FormDialog from '../parts/FormDialog.vue'
import LoadState from '../parts/LoadState.vue'
import MenuButton from '../parts/MenuButton.vue'
import PageHead from '../parts/PageHead.vue'
import { errand, onAskedForm } from '../way/errand'
import { homeArea, count, fullDay } from '../words'
import AcceptanceCard from './AcceptanceCard.vue'
import AcceptanceForm from './AcceptanceForm.vue'
import { completeStep } from './completion'
import FinishedDialog from './FinishedDialog.vue'
import FinishForm from './FinishForm.vue'
import LedgerFilling from './LedgerFilling.vue'
import { FORMS, type Form } from './needs'
import PaperList from './PaperList.vue'
import PaperUpload from './PaperUpload.vue'
import ProgressReport from './ProgressReport.vue'
import ProjectDepartments from './ProjectDepartments.vue'
import ProjectFigures from './ProjectFigures.vue'
import ProjectProblems from './ProjectProblems.vue'
import ProjectStop from './ProjectStop.vue'
import ProjectTerms from './ProjectTerms.vue'
import ProjectWay from './ProjectWay.vue'
import ProjectZone from './ProjectZone.vue'
import StartForm from './StartForm.vue'
import TenderForm from './TenderForm.vue'
import WorkDays from './WorkDays.vue'
import WorksDone from './WorksDone.vue'
import DeedButton from '../parts/DeedButton.vue'
import MilestoneForm from './MilestoneForm.vue'

const props = defineProps<{ id: string }>()
const params = { path: { id: props.id } }
const project = useQuery(() => want(api.GET('/api/v1/staff/projects/{id}', { params })))
const p = computed(() => project.data.value)
const open = computed(() => p.value?.steps?.find((s) => s.status === 'open'))
const openName = computed(() => p.value?.way?.step_names[p.value.step])
const asked = ref<'' | 'pass' | 'correct_finished' | Form>('')
const gap = ref<string>() // that the form was opened for
function askFor(code: string) {
  gap.value = code
  asked.value = FORMS[code]!
}
function close() {
  gap.value = undefined
  asked.value = ''
}
onAskedForm(Object.keys(FORMS), askFor)
const papers = ref<InstanceType<typeof PaperList>>()
type Deed = NonNullable<NonNullable<typeof p.value>['allowed']>[number]
const may = (deed: Deed) => !!p.value?.allowed?.includes(deed)

const router = useRouter()
const cameFrom = useRoute().query.do === 'complete_step' ? errand.value?.owner.home : undefined
async function complete(passReason?: string) {
  await completeStep(props.id, open.value!.step, passReason)
  await (cameFrom ? router.push(cameFrom) : project.refresh())
}
const PRINTS = { 'acceptance-report': '验收报告', 'handover-record': '移交记录', representatives: '居民代表验收意见表' }
const print = useAction((what: keyof typeof PRINTS) =>
  saveFile(api.GET(`/api/v1/staff/projects/{id}/${what}.pdf`, { params, parseAs: 'blob' }), p.value!.name + PRINTS[what] + '.pdf'),
)
async function withdraw(reason: string) {
  await want(api.POST('/api/v1/staff/projects/{id}/withdraw', { params, body: { reason } }))
  await router.push('/projects')
}
const stored = () => Promise.all([project.refresh(), papers.value?.refresh()])
const handlers = { close, stored }
</script>

<template>
  <LoadState :data="p" :failed="project.failed.value" thing="这个项目" @again="project.refresh">
    <template v-if="p">
      <PageHead :title="p.name" :estate-id="p.estate_id" :lead="[`${p.batch_year} 年`, `${p.buildings} 栋 ${count(p.households)} 户 ${homeArea(p.area_m2)}`, p.party_name && p.party_name + '代建', p.contractor && p.contractor + '施工'].filter(Boolean).join(' · ')">
        <template #crumb><RouterLink to="/projects">改造项目</RouterLink> / {{ p.number }}{{ p.zone && ' · ' + p.estate }}</template>
        <button v-if="may('report')" @click="asked = 'report'">上传进度</button>
        <button v-if="may('add_paper')" @click="asked = 'paper'">上传材料</button>
        <button v-if="may('pass')" @click="asked = 'pass'">先行通过</button>
        <MenuButton words="打印">
          <button v-if="may('print_acceptance')" :disabled="print.busy.value" @click="print.run('acceptance-report')">打印验收报告</button>
          <button v-if="may('print_handover')" :disabled="print.busy.value" @click="print.run('handover-record')">打印移交记录</button>
          <button v-if="p.representatives?.names" :disabled="print.busy.value" @click="print.run('representatives')">打印居民代表验收意见表</button>
        </MenuButton>
        <MenuButton words="更多">
          <button v-if="may('edit')" @click="asked = 'terms'">修改台账</button>
          <button v-if="may('edit') && !p.works.length && !p.total_fen" @click="asked = 'fill'">按方案填写台账</button>
          <ProjectZone v-if="may('edit')" :project="p" @changed="project.refresh" />
          <button v-if="may('edit') && p.works.length" @click="asked = 'done'">登记完成量</button>
          <button v-if="may('complete') && p.way?.next?.code !== 'complete_step'" @click="asked = 'complete'">确认完成“{{ openName }}”</button>
          <CorrectButton :id="id" of="projects" :name="p.name" words="更正步骤、查看记录" @corrected="project.refresh" />
          <DeedButton v-if="may('withdraw')" words="撤回项目" title="撤回这个项目？" reason="撤回原因" :run="withdraw">{{ p.number }} {{ p.name }}。只用于误建的项目，撤回后从台账中删除，不能恢复。</DeedButton>
          <ProjectStop v-if="may('stop')" :id="id" @done="project.refresh" />
        </MenuButton>
      </PageHead>
      <ActionNote :refused="print.refused.value" />
      <p v-if="p.stopped_on" class="stopped" role="status"><b>本项目已于{{ fullDay(p.stopped_on) }}终止。</b>已有记录保留，仍可上传材料、销号遗留问题。</p>
      <ProjectWay :project="p" @ask="askFor" @changed="project.refresh" />
      <div class="cols">
        <ProjectFigures :project="p" @changed="project.refresh"><button v-if="may('set_dates')" @click="asked = 'milestones'">节点日期</button></ProjectFigures>
        <ProjectProblems :id="id" :may-close="!!session.member?.rights.includes('projects.report')" :may-report="may('report')" @changed="project.refresh" />
        <WorkDays v-if="!p.stopped_on" :id="id" :estate-id="p.estate_id" :may-report="may('report')" />
        <PaperList :id="id" ref="papers" class="wide" :may-correct="may('add_paper')" @changed="project.refresh" />
        <ProjectDepartments :project="p" @changed="project.refresh" />
        <AcceptanceCard v-if="p.result || p.dates.accepted?.actual || may('accept')" class="wide" :project="p">
          <button v-if="may('correct_finished')" @click="asked = 'correct_finished'">更正日期</button>
          <button v-if="may('accept')" @click="asked = 'acceptance'">登记验收和移交</button>
        </AcceptanceCard>
        <CollectionsCard class="wide" :collections="p.collections" />
      </div>
      <div class="history"><EndingList :of="id" @changed="project.refresh" /></div>
      <ProjectTerms v-if="asked === 'terms'" :project="p" :asked="gap" v-on="handlers" />
      <LedgerFilling v-if="asked === 'fill' || asked === 'responsible'" :project="p" :from-scheme="asked === 'fill'" v-on="handlers" />
      <TenderForm v-if="asked === 'tender' || asked === 'contractor'" :project="p" :asked="gap" v-on="handlers" />
      <StartForm v-if="asked === 'start'" :project="p" v-on="handlers" />
      <FinishForm v-if="asked === 'finish'" :project="p" v-on="handlers" />
      <MilestoneForm v-if="asked === 'milestones'" :project="p" v-on="handlers" />
      <AcceptanceForm v-if="asked === 'acceptance'" :project="p" :asked="gap" v-on="handlers" />
      <FinishedDialog v-if="asked === 'correct_finished'" corrects :estate-id="p.estate_id" :name="p.estate" v-on="handlers" />
      <ProgressReport v-if="asked === 'report'" :project="p" v-on="handlers" />
      <PaperUpload v-if="asked === 'paper'" :project="p" :asked="gap" v-on="handlers" />
      <WorksDone v-if="asked === 'done'" :project="p" :asked="gap" v-on="handlers" />
      <FormDialog v-if="asked === 'complete' && may('complete')" :title="`确认完成“${openName}”`" deed="确认" :run="() => complete()" @close="close">
        <p class="w">{{ p.estate }}在“{{ openName }}”需要的条件已经齐备。确认有误的，可以在“更多”中更正。</p>
      </FormDialog>
      <DeedDialog v-if="asked === 'pass' && open" title="材料没有齐，先行通过？" deed="先行通过" stay="待材料齐全" reason="先行的理由，会一直留在项目上" :run="complete" @close="close">
        <p>“{{ openName }}”还差 {{ open.missing.length }} 项：{{ open.missing.map((m) => m.message).join('；') }}。</p>
      </DeedDialog>
    </template>
  </LoadState>
</template>

<style scoped>
.cols { grid-template-columns: 1fr 1fr 1fr; grid-auto-flow: dense; align-items: stretch; }
.card { margin: 0 !important; }
@media (min-width: 961px) { .wide { grid-column: span 2; } }
.stopped { margin-bottom: 16px; padding: 12px 16px; border: 1px solid; border-radius: var(--radius); background: var(--surface); }
.history { margin-top: 16px; }
</style>
