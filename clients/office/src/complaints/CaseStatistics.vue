<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { saveFile } from '../api/files'
import { useQuery } from '../api/query'
import CasesCard from '../overview/CasesCard.vue'
import { rateWords } from '../motions/ratios'
import ActionNote from '../parts/ActionNote.vue'
import ChoiceBar from '../parts/ChoiceBar.vue'
import DateField from '../parts/DateField.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { CODES, count, dateOf } from '../words'
import BulletinButton from './BulletinButton.vue'
import ProposalFigures from './ProposalFigures.vue'

type By = 'category' | 'department' | 'estate' | 'month' | 'community'
const BY = CODES.statistics_by as Record<By, string>
const by = ref<By>('category')
const from = ref(dateOf().slice(0, 4) + '-01-01')
const until = ref(dateOf())
const query = computed(() => ({ by: by.value, ...(from.value && { from: from.value }), ...(until.value && { until: until.value }) }))
const figures = useQuery(() => want(api.GET('/api/v1/staff/complaint-statistics', { params: { query: query.value } })))
const rows = computed(() => [...(figures.data.value?.items ?? []), ...(figures.data.value ? [{ ...figures.data.value.whole, code: 'whole', label: '合计' }] : [])])
const overview = useQuery(() => want(api.GET('/api/v1/staff/overview')))
const table = useAction(() => saveFile(api.GET('/api/v1/staff/complaint-statistics.xlsx', { params: { query: query.value }, parseAs: 'blob' }), '投诉统计.xlsx'))
</script>

<template>
  <PageHead title="投诉统计"><template #crumb><RouterLink to="/complaints">投诉</RouterLink></template><BulletinButton /><button :disabled="table.busy.value" @click="table.run">下载表格</button></PageHead>
  <ActionNote :refused="table.refused.value" />
  <section class="card">
    <div class="filters">
      <ChoiceBar v-model="by" :choices="BY" label="统计方式" />
      <DateField v-model="from" label="从" /><DateField v-model="until" label="到" />
    </div>
    <LoadState :data="figures.data.value" :failed="figures.failed.value" @again="figures.refresh">
      <table class="t tight">
        <thead><tr><th>{{ BY[by].slice(1) }}</th><th class="n">收到</th><th class="n">按期</th><th class="n">超期</th><th class="n">在办</th><th class="n">不予受理</th><th class="n">按期办结率</th><th class="n">要求重办</th><th class="n">满意 / 评价</th><th class="n">办结天数中位数</th></tr></thead>
        <tbody>
          <tr v-for="r in rows" :key="r.code" :class="{ sum: r.code === 'whole' }">
            <td>{{ r.label || r.code }}</td><td class="n">{{ count(r.received) }}</td><td class="n">{{ count(r.in_time) }}</td><td class="n" :class="{ late: r.late }">{{ count(r.late) }}</td><td class="n">{{ count(r.open) }}</td><td class="n">{{ count(r.unanswered) }}</td><td class="n">{{ rateWords(r.in_time_bp) }}</td><td class="n">{{ count(r.reopened) }}</td>
            <td class="n">{{ r.satisfaction_base ? `${count(r.satisfied)} / ${count(r.satisfaction_base)}` : '' }}</td><td class="n">{{ r.answered ? r.median_days : '' }}</td>
          </tr>
        </tbody>
      </table>
      <p class="hint">按期办结率不含在办未到期和不予受理的。并案的（{{ count(figures.data.value!.whole.merged) }} 件）各计一件，是否按期随所并入的一件；超期含逾期答复的；尚未派单的计在街道。</p>
    </LoadState>
  </section>
  <LoadState :data="overview.data.value" :failed="overview.failed.value" @again="overview.refresh">
    <CasesCard :cases="overview.data.value!.cases ?? []" />
  </LoadState>
  <ProposalFigures :from="from" :until="until" />
</template>

<style scoped>
.filters { display: flex; gap: 16px; align-items: end; margin-bottom: 14px; flex-wrap: wrap; }
</style>
