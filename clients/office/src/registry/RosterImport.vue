<script setup lang="ts">
import { computed, reactive, ref, shallowRef } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { saveFile } from '../api/files'
import ActionNote from '../parts/ActionNote.vue'
import PageHead from '../parts/PageHead.vue'
import StepBar from '../parts/StepBar.vue'
import { formOf, TABLE_FILES } from '../parts/tables'
import { NO_COMMUNITY } from './ImportCommunity.vue'
import ImportDuplicates from './ImportDuplicates.vue'
import ImportFindings from './ImportFindings.vue'
import ImportFigures from './ImportFigures.vue'
import ImportHistory from './ImportHistory.vue'
import ImportHomes from './ImportHomes.vue'
import ImportNonOwners from './ImportNonOwners.vue'
import ImportQuestions, { type Answers } from './ImportQuestions.vue'
import StoreCard from './StoreCard.vue'
import { readWorkbook, type Workbook } from './workbook'

const route = useRoute()
const router = useRouter()
const file = shallowRef<File>()
const report = shallowRef<Schema['StaffReportBody']>()
const workbook = shallowRef<Workbook>()
const chooser = ref<HTMLInputElement>()
const answers = reactive<Answers>({ sheets: {}, columns: {}, communities: {} }) // what the list does not say itself
const checkedAnswers = ref('') // those that the report was made with
const overruled = ref<string[]>([]) // the homes whose lines replace what was set by hand

const reading = computed(() => ({ sheets: JSON.stringify(answers.sheets), columns: JSON.stringify(answers.columns) }))
const lacksEstate = computed(() => report.value?.errors.some((e) => e.code === 'estate_unknown')) // nothing can be compared yet

const check = useAction(async () => {
  const named = Object.entries(answers.communities).filter(([, name]) => name && name !== NO_COMMUNITY)
  const communities = named.length ? JSON.stringify(Object.fromEntries(named)) : undefined
  const query = { dry_run: true, communities, ...reading.value }
  const sent = JSON.stringify(answers)
  report.value = await want(api.POST('/api/v1/staff/roster-imports', { params: { query }, body: formOf(file.value!) }))
  checkedAnswers.value = sent
})

/** What must be answered before the list is stored. */
const openQuestion = computed(() => {
  if (JSON.stringify(answers) !== checkedAnswers.value) return '说明有改动，请点“照这样再核对”。'
  if (lacksEstate.value) return '先在左边说明是哪个小区的。'
  if (report.value?.errors.some((e) => e.code === 'area_unchosen')) return '先在左边选择按哪一列计算面积。'
  const isUnplaced = report.value?.estates.some((e) => !e.id && !e.community && answers.communities[e.name] !== NO_COMMUNITY)
  return isUnplaced ? '名册里没有写社区，先在左边选择。' : ''
})

async function choose(chosen?: File) {
  if (!chosen) return
  file.value = chosen
  report.value = undefined
  Object.assign(answers, { sheets: {}, columns: {}, communities: {} })
  workbook.value = undefined
  overruled.value = []
  await check.run()
  if (!check.refused.value) workbook.value = await readWorkbook(chosen) // only what is within the limits
}
function chosen(event: Event) {
  const input = event.target as HTMLInputElement
  void choose(input.files?.[0])
  input.value = '' // so that the same file can be chosen again after it was mended
}

async function stored(homes: number, done: Schema['StaffReportBody']) {
  const votes = (done.votes_unchanged ?? []).map((vote) => vote.title)
  const first = done.estates[0]
  if (route.path === '/estates/import') await router.push({ path: '/estates', query: { stored: homes, estate: first?.id, name: first?.name, verified: done.requests_verified, ...(done.non_owners?.length && { tenants: done.id }), ...(votes.length && { votes: votes.join('、') }) } }) // unless one went elsewhere meanwhile
}
const mark = useAction(() =>
  saveFile(api.POST('/api/v1/staff/roster-imports/marked', { params: { query: reading.value }, body: formOf(file.value!), parseAs: 'blob' }), '标好的' + file.value!.name),
)
const template = useAction(() => saveFile(api.GET('/api/v1/staff/roster-imports/template', { parseAs: 'blob' }), '名册样表.xlsx'))
const UNMARKED = ['home_ambiguous', 'roster_replaces_estate'] // the marked copy knows nothing of stored homes
const hasMarks = computed(() => !lacksEstate.value && report.value?.errors?.some((e) => !UNMARKED.includes(e.code)))
const checkWords = computed(() => (report.value?.errors?.length && !lacksEstate.value ? `核对 · ${report.value.errors.length} 处要改` : '核对'))
</script>

<template>
  <PageHead :title="file?.name ?? '导入名册'">
    <template #crumb><RouterLink to="/estates">小区</RouterLink> / 导入名册</template>
    <button v-if="file" @click="chooser?.click()">换一份文件</button>
    <input ref="chooser" type="file" :accept="TABLE_FILES" hidden @change="chosen" />
  </PageHead>
  <StepBar :steps="['选择文件', checkWords, '存入名册']" :now="report ? 1 : 0" />
  <section v-if="!report" class="card">
    <div class="empty" @dragover.prevent @drop.prevent="choose($event.dataTransfer?.files[0])">
      <p v-if="check.busy.value" role="status">正在核对，几秒就好。</p>
      <template v-else>
        <p>选择社区平时用的房屋和产权人表格。列名、次序、标题都不用改。</p>
        <p class="soft">先核对给您看，您同意后才存入。</p>
        <p class="acts">
          <button class="go" @click="chooser?.click()">选择文件</button>
          <button :disabled="template.busy.value" @click="template.run">下载样表</button>
          <RouterLink class="button" to="/estates/outline">没有名册，按楼栋建立</RouterLink>
        </p>
      </template>
      <ActionNote :refused="check.refused.value ?? template.refused.value" />
    </div>
  </section>
  <ImportHistory v-if="!report" class="history" />
  <div v-else class="cols">
    <div class="stack">
      <ImportNonOwners v-if="report.non_owners?.length" :key="`people${report.id}`" :people="report.non_owners" />
      <ImportQuestions v-model="answers" :report="report" :busy="check.busy.value" :open="!!openQuestion" @answered="check.run" />
      <ActionNote :refused="check.refused.value" />
      <ImportDuplicates v-if="report.duplicates?.length" :duplicates="report.duplicates" @renamed="check.run" />
      <ImportFindings v-if="!lacksEstate" :key="report.id" :report="report" :workbook="workbook" />
      <section v-if="report.estates.length" class="card">
        <h2>与现有名册相比</h2>
        <ImportHomes :key="report.id" v-model="overruled" :report="report" />
      </section>
    </div>
    <div class="stack">
      <ImportFigures v-if="!lacksEstate" :report="report" />
      <StoreCard :key="report.id" :report="report" :overruled="overruled" :open-question="openQuestion" @stored="stored">
        <button v-if="hasMarks" :disabled="mark.busy.value" @click="mark.run">下载标好的名册，改完再来</button>
        <ActionNote :refused="mark.refused.value" />
      </StoreCard>
    </div>
  </div>
</template>

<style scoped>
.cols { grid-template-columns: minmax(0, 1fr) 348px; }
.stack { min-width: 0; grid-template-columns: minmax(0, 1fr); }
.history { margin-top: 16px; }
.empty { min-height: 260px; justify-items: center; text-align: center; }
</style>
