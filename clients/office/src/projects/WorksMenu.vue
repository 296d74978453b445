<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { api, want } from '../api/client'
import { may } from '../board/board'
import CorrectButton from '../corrections/CorrectButton.vue'
import DeedButton from '../parts/DeedButton.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import FormDialog from '../parts/FormDialog.vue'
import MenuButton from '../parts/MenuButton.vue'
import { onAskedForm, useAskForm } from '../way/errand'
import AcceptanceForm from './AcceptanceForm.vue'
import FinishedDialog from './FinishedDialog.vue'
import FinishForm from './FinishForm.vue'
import MilestoneForm from './MilestoneForm.vue'
import PaperUpload from './PaperUpload.vue'
import ProgressReport from './ProgressReport.vue'
import ProjectDepartments from './ProjectDepartments.vue'
import ProjectFacts from './ProjectFacts.vue'
import ProjectStop from './ProjectStop.vue'
import ProjectTerms from './ProjectTerms.vue'
import ProjectZone from './ProjectZone.vue'
import { allows, toParams, type Deed, type Project } from './writes'

// 打印 and 更多 of the card 工程, and the dialogs that the page's address can ask for.
const props = defineProps<{ project: Project }>()
const params = toParams(props.project)
const router = useRouter()
const ask = useAskForm()
const can = (deed: Deed): boolean => allows(props.project, deed)

// Each form with the deed that it needs, and the do= codes that open it. The server's links name them.
const FORMS = [
  { is: ProjectTerms, deed: 'edit', codes: ['terms', 'works', 'budget', 'responsible', 'works_at_zero', 'quantities'] },
  { is: MilestoneForm, deed: 'set_dates', codes: ['milestones', 'tendered'] },
  { is: FinishForm, deed: 'set_dates', codes: ['finished'] },
  { is: ProgressReport, deed: 'report', codes: ['report', 'works_done'] },
  { is: AcceptanceForm, deed: 'accept', codes: ['acceptance', 'accepted', 'reported', 'handover'] },
  { is: PaperUpload, deed: 'add_paper', codes: ['paper', 'tender', 'budget_review'] },
  { is: PaperUpload, deed: 'add_paper', codes: ['acceptance_report', 'handover_record'] },
] as const
const asked = ref('')
const form = computed(() => FORMS.find(({ codes }) => codes.some((code) => code === asked.value)))
const close = () => (asked.value = '')
onAskedForm(
  [...FORMS.flatMap(({ codes }) => codes), 'facts', 'correct_finished', 'complete_step'],
  (code) => (asked.value = code),
)

const step = computed(() => props.project.steps?.find(({ status }) => status === 'open'))
const nameStep = (code: string) => props.project.way?.step_names[code]

// What awaits the street may lie beyond the open step, which is then completed with it.
const ready = computed(() => {
  const { completion } = props.project
  if (completion && !completion.awaits.length) return completion.step
  return can('complete') ? step.value?.step : undefined
})
function complete(step: NonNullable<typeof ready.value>, passReason?: string): Promise<unknown> {
  const request = { params: { path: { ...params.path, step } }, body: { pass_reason: passReason } }
  return want(api.POST('/api/v1/staff/projects/{id}/steps/{step}/complete', request))
}

const lastDone = computed(() => props.project.steps?.filter(({ status }) => status === 'done').pop()?.step)
function sendBack(reason: string): Promise<unknown> {
  const body = { values: { [lastDone.value!]: 'open' }, reason }
  return want(api.POST('/api/v1/staff/projects/{id}/corrections', { params, body }))
}

async function withdraw(reason: string): Promise<void> {
  await want(api.POST('/api/v1/staff/projects/{id}/withdraw', { params, body: { reason } }))
  await router.replace({ query: {} })
}

const prints = computed(() => {
  const { representatives } = props.project
  const all = [
    { what: 'acceptance-report', name: '验收报告', isThere: can('print_acceptance') },
    { what: 'handover-record', name: '移交记录', isThere: can('print_handover') },
    { what: 'representatives', name: '居民代表验收意见表', isThere: !!representatives?.names },
  ] as const
  return all.filter(({ isThere }) => isThere)
})
</script>

<template>
  <MenuButton words="打印">
    <DownloadButton
      v-for="{ what, name } in prints"
      :key="what"
      :name="project.name + name + '.pdf'"
      :load="() => api.GET(`/api/v1/staff/projects/{id}/${what}.pdf`, { params, parseAs: 'blob' })"
    >
      打印{{ name }}
    </DownloadButton>
  </MenuButton>
  <MenuButton words="更多">
    <button v-if="can('edit')" @click="ask('terms')">改造内容和其他信息</button>
    <button v-if="can('set_dates')" @click="ask('milestones')">立项、批复和招标日期</button>
    <button v-if="can('report')" @click="ask('work_day')">这几天施工</button>
    <button @click="ask('problems')">问题整改</button>
    <ProjectDepartments v-if="may('projects.assign')" :project="project" />
    <ProjectZone v-if="can('edit')" :project="project" />
    <button v-if="can('correct_finished')" @click="ask('acceptance')">登记验收和移交</button>
    <button @click="ask('facts')">项目详情</button>
    <!-- The county has no act that completes a step, and a step that was sent back needs the street. -->
    <button v-if="ready && (!can('edit') || step?.sent_back)" @click="ask('complete_step')">
      确认完成“{{ nameStep(ready) }}”
    </button>
    <DeedButton
      v-if="can('pass') && step"
      words="先行通过"
      title="材料没有齐，先行通过？"
      reason="先行的理由，会一直留在项目上"
      :run="(reason) => complete(step!.step, reason)"
    >
      “{{ nameStep(step.step) }}”还差 {{ step.missing.length }} 项：{{
        step.missing.map(({ message }) => message).join('；')
      }}。
    </DeedButton>
    <DeedButton
      v-if="can('send_back') && lastDone"
      :words="`退回“${nameStep(lastDone)}”`"
      title="退回这一步？"
      reason="退回的理由，社区能看到"
      :run="sendBack"
    >
      已登记的内容保留。退回以后，这一步不再自动完成，须由街道重新确认。
    </DeedButton>
    <CorrectButton :id="project.id" of="projects" :name="project.name" words="更正记录" />
    <DeedButton v-if="can('withdraw')" words="撤回项目" title="撤回这个项目？" reason="撤回原因" :run="withdraw">
      {{ project.number }} {{ project.name }}。只用于误建的项目，撤回后从台账中删除，不能恢复。
    </DeedButton>
    <ProjectStop v-if="can('stop')" :id="project.id" class="bad" />
  </MenuButton>
  <component
    :is="form.is"
    v-if="form && can(form.deed)"
    :key="asked"
    :project="project"
    :asked="asked"
    @close="close"
  />
  <ProjectFacts v-if="asked === 'facts'" :project="project" @close="close" />
  <FinishedDialog
    v-if="asked === 'correct_finished' && can(asked)"
    corrects
    :estate-id="project.estate_id"
    :name="project.estate"
    @close="close"
  />
  <FormDialog
    v-if="asked === 'complete_step' && ready"
    :title="`确认完成“${nameStep(ready)}”`"
    deed="确认"
    :run="() => complete(ready!)"
    @close="close"
  >
    <p class="w">
      {{ project.estate }}在“{{ nameStep(ready) }}”需要的条件已经齐备。确认有误的，可以在工程的“更多”中退回。
    </p>
  </FormDialog>
</template>
