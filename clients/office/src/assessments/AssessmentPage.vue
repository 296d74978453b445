<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { saveFile } from '../api/files'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import ActionNote from '../parts/ActionNote.vue'
import BarLine from '../parts/BarLine.vue'
import DeedDialog from '../parts/DeedDialog.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { dayAndTime } from '../words'
import AssessmentTabs from './AssessmentTabs.vue'
import { periods } from './periods'
import RankingNotice from './RankingNotice.vue'
import { explainNoScore, hasData, listMeasured } from './scores'
import UnitScore from './UnitScore.vue'

const choices = periods()
const period = ref(choices[0]!.code)
const isOver = computed(() => choices.some((p) => p.code === period.value && p.isOver))
const params = computed(() => ({ path: { period: period.value } }))
const table = useQuery(() => want(api.GET('/api/v1/staff/assessments/{period}', { params: params.value })))
const units = computed(() => [...(table.data.value?.units ?? [])].sort((a, b) => (a.rank ?? 99) - (b.rank ?? 99)))
const hidden = computed(() => !!table.data.value?.ranks_hidden)
const listed = computed(() => units.value.filter(hasData))
const others = computed(() => units.value.filter((u) => !hasData(u)))
const ranked = computed(() => listed.value.filter((u) => u.rank))
const unranked = computed(() => listed.value.filter((u) => !u.rank))
const chosen = ref('')
const open = computed<Schema['StaffAssessedBody'] | undefined>(() => units.value.find((u) => u.unit.code === chosen.value) ?? listed.value[0] ?? units.value[0])
const conducts = session.member!.rights.includes('assessments.conduct')
const freezing = ref(false)

// Points can change the order, and the open unit must stay open.
async function refreshOpenUnit(): Promise<void> {
  chosen.value = open.value?.unit.code ?? ''
  await table.refresh()
}

async function freeze(reason: string) {
  await want(api.POST('/api/v1/staff/assessments/{period}/freeze', { params: params.value, body: reason ? { reason } : {} }))
  await table.refresh()
}
const bulletin = useAction(() => saveFile(api.GET('/api/v1/staff/assessments/{period}/bulletin.pdf', { params: params.value, parseAs: 'blob' }), period.value + '考核通报.pdf'))
</script>

<template>
  <PageHead title="考核与督查">
    <select v-model="period" class="in" aria-label="考核期"><option v-for="p in choices" :key="p.code" :value="p.code">{{ p.words }}</option></select>
    <RouterLink v-if="conducts && table.data.value && !hidden" class="button" to="/assessments/weights">考核权重</RouterLink>
    <button v-if="conducts && table.data.value?.frozen" :disabled="bulletin.busy.value" @click="bulletin.run">打印通报</button>
    <button v-if="conducts && isOver" class="go" @click="freezing = true">{{ table.data.value?.frozen ? '重新确定' : '确定这一期' }}</button>
  </PageHead>
  <RankingNotice v-if="conducts" />
  <AssessmentTabs />
  <ActionNote :refused="bulletin.refused.value" />
  <LoadState :data="table.data.value" :failed="table.failed.value" thing="这一期的考核" @again="table.refresh">
    <div class="cols">
      <section class="card">
        <h2>{{ hidden ? '考核单位' : '排名' }} <small>{{ table.data.value!.frozen ? '已确定' : dayAndTime(table.data.value!.as_of) + ' 的数字，暂定' }}</small></h2>
        <p v-if="!listed.length" class="soft">这一期还没有数据。</p>
        <table class="t tight">
          <tbody>
            <tr v-for="u in ranked" :key="u.unit.code">
              <td class="n">{{ u.rank }}</td><td><button class="link" :aria-pressed="u === open" @click="chosen = u.unit.code">{{ u.unit.name }}</button> <span v-if="u.objection && !u.objection.answered_at" class="tag wait">有异议</span></td>
              <td class="gb"><BarLine :whole="100" :parts="[{ value: Math.max(0, u.reached_percent ?? 0) }]" /></td><td class="n">得分率 {{ u.reached_percent?.toFixed(2) }}%</td>
            </tr>
          </tbody>
        </table>
        <p v-if="ranked.length" class="hint">按得分率排名：指标得分占本期有数据指标满分的比例，再计加减分。</p>
        <template v-if="unranked.length">
          <h3 v-if="!hidden">不排名</h3>
          <table class="t tight" :aria-label="hidden ? '考核单位' : '不排名'">
            <tbody>
              <tr v-for="u in unranked" :key="u.unit.code">
                <td><button class="link" :aria-pressed="u === open" @click="chosen = u.unit.code">{{ u.unit.name }}</button> <span v-if="u.objection && !u.objection.answered_at" class="tag wait">有异议</span></td>
                <td class="n soft">{{ u.measured_weight ? '部门不在街道排名' : hidden && listMeasured(u).length ? '' : explainNoScore(u) }}</td>
              </tr>
            </tbody>
          </table>
        </template>
        <select v-if="others.length" :value="others.some((u) => u.unit.code === chosen) ? chosen : ''" class="in others" aria-label="没有数据的单位" @change="chosen = ($event.target as HTMLSelectElement).value">
          <option value="" disabled>另有 {{ others.length }} 个单位没有数据</option>
          <option v-for="{ unit } in others" :key="unit.code" :value="unit.code">{{ unit.name }}</option>
        </select>
      </section>
      <UnitScore v-if="open" :key="period + open.unit.code" :period="period" :line="open" :conducts="conducts" :hide-points="hidden" :is-over="isOver" :frozen="table.data.value!.frozen" @changed="refreshOpenUnit" />
    </div>
  </LoadState>
  <DeedDialog v-if="freezing" title="确定这一期的考核？" deed="确定" stay="暂不确定" :reason="table.data.value?.frozen ? '重新确定的原因' : undefined" :run="freeze" @close="freezing = false">
    <p>{{ units.length }} 个单位，按现在的数字确定，各单位可在“我的消息”里看到。再改要写原因，原来的一版仍然留着。</p>
  </DeedDialog>
</template>

<style scoped>
.cols { grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); }
.in { margin: 0; width: auto; }
.others { margin-top: 12px; }
h3 { font-size: 14px; margin-top: 16px; }
td.n:first-child { width: 24px; }
</style>
