<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { allPages, want } from '../api/client'
import { useQuery } from '../api/query'
import LineIcon from '../parts/LineIcon.vue'
import { useAskForm } from '../way/errand'
import { CODES, count, fullDay } from '../words'
import { ASKED_CELLS } from './cells'
import { nameDepartment } from './edit'
import PaperList from './PaperList.vue'
import ProjectProblems from './ProjectProblems.vue'
import ReportHistory from './ReportHistory.vue'
import WorkDays from './WorkDays.vue'
import WorksMenu from './WorksMenu.vue'
import WorksTable from './WorksTable.vue'
import { allows, toParams, type Project } from './writes'
import ZonePayment from './ZonePayment.vue'

// 工程: a project on its estate's page. A rare thing takes a line only while it holds something.
// standsAlone: the page's next step is not this project's, so the card names its own.
const props = defineProps<{ project: Project; standsAlone?: boolean }>()
const route = useRoute()
const ask = useAskForm()

const isUnderWay = computed((): boolean => {
  const { stage, step, consents } = props.project
  if (stage === 'vote') return consents?.scheme_agreement?.outcome === 'passed'
  if (stage === 'evaluation') return !!step && step !== 'evaluation' // until the handover is confirmed
  return stage === 'works' || stage === 'acceptance'
})
const isUnfolded = ref(false)
const showsTable = computed((): boolean => isUnderWay.value || isUnfolded.value || props.standsAlone)
watch(
  () => route.query,
  (query) => (isUnfolded.value ||= !!query.project || String(query.do) in ASKED_CELLS),
  { immediate: true },
)

const reports = useQuery(async () => {
  if (!showsTable.value) return []
  return (await want(allPages.GET('/api/v1/staff/projects/{id}/reports', { params: toParams(props.project) }))).items
})

const summary = computed((): string => {
  const { batch_year: year, works } = props.project
  const lines = works.map(({ item, quantity_hundredths: planned, unit }) =>
    planned ? `${item} ${count(planned / 100)} ${unit}` : item,
  )
  return [`${year} 年度`, lines.join('、')].filter(Boolean).join(' · ')
})
const hasLostConsent = computed((): boolean =>
  (props.project.steps ?? []).some(({ status, missing, lacked }) => {
    const isLost = (code: string) => ['willingness', 'scheme'].includes(code) && !lacked?.some((g) => g.code === code)
    return status === 'done' && missing.some(({ code }) => isLost(code))
  }),
)
const next = computed(() => (props.standsAlone ? props.project.way?.next : undefined))
</script>

<template>
  <section class="card works" aria-label="工程">
    <header>
      <h2><LineIcon name="hard-hat" />工程</h2>
      <p class="soft cut" :title="summary">{{ summary }}</p>
      <button v-if="!showsTable" class="link" @click="isUnfolded = true">展开进度和材料</button>
      <WorksMenu :project="project" />
    </header>
    <template v-if="showsTable">
      <WorksTable :project="project" :reported-on="reports.data.value?.[0]?.on" />
      <div class="line">
        <span class="soft">材料</span>
        <div class="files">
          <PaperList :project="project" />
          <ReportHistory v-if="reports.data.value?.length" :project="project" :reports="reports.data.value" />
        </div>
        <button v-if="allows(project, 'report')" class="link" @click="ask('report')">上传进度</button>
        <button v-if="allows(project, 'add_paper')" class="link" @click="ask('paper')">上传材料</button>
      </div>
    </template>
    <div v-if="next" class="line" :data-step="next.code">
      <span class="soft">下一步</span>
      <p>
        {{ next.title }} <span class="soft">{{ next.detail }}</span>
      </p>
      <span v-if="next.due_on" class="soft">期限{{ fullDay(next.due_on) }}</span>
      <RouterLink v-if="next.allowed" :to="next.link">{{ next.button }}</RouterLink>
      <span v-else-if="!next.waiting" class="soft">由{{ CODES.role[next.role] }}办理</span>
    </div>
    <div v-if="standsAlone && hasLostConsent" class="line" role="status">
      <span class="tag late">请核查</span>
      <p class="late">已完成的步骤所依据的居民同意，现在不再有效。</p>
    </div>
    <div v-if="project.stopped_on" class="line" role="status">
      <span class="tag none">已终止</span>
      <p>本项目已于{{ fullDay(project.stopped_on) }}终止。已有记录保留，仍可上传材料、销号遗留问题。</p>
    </div>
    <div v-if="project.delays?.length" class="line" role="status" aria-label="工程超期">
      <span class="tag late">超期</span>
      <p class="late">{{ project.delays.map(({ message }) => message).join('；') }}。</p>
    </div>
    <ProjectProblems :project="project" />
    <WorkDays v-if="!project.stopped_on" :project="project" />
    <div v-if="project.representatives || project.opinion" class="line">
      <span class="soft">验收意见</span>
      <p>{{ project.opinion }} {{ project.representatives?.summary }}</p>
      <button class="link" @click="ask('facts')">查看</button>
    </div>
    <div v-for="passed in project.passed_by_county" :key="passed.step" class="line">
      <span class="soft">先行通过</span>
      <p>{{ fullDay(passed.at) }}县里同意先行（{{ project.way!.step_names[passed.step] }}）：“{{ passed.reason }}”</p>
    </div>
    <div v-if="project.departments.length" class="line">
      <span class="soft">参与部门</span>
      <p>{{ project.departments.map(nameDepartment).join('、') }}</p>
    </div>
    <ZonePayment v-if="project.zone" :project="project" />
  </section>
</template>

<style scoped>
.works {
  padding: 6px 20px;
  overflow: visible;
}
header,
:deep(.line) {
  display: flex;
  align-items: center;
  gap: 12px;
  min-height: 34px;
}
header > h2,
:deep(.line > :first-child) {
  flex: none;
  min-width: 56px;
  margin: 0;
}
.works > header > p,
:deep(.line > :nth-child(2)) {
  flex: 1;
  min-width: 0;
  margin: 0;
}
:deep(.line ~ .line) {
  border-top: 1px solid var(--line);
}
.files {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 8px;
}
.files :deep(.chip) {
  max-width: 200px;
  padding: 1px 9px;
  border-color: var(--line);
}
</style>
