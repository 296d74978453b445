<script setup lang="ts">
import { computed, reactive } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import DateField from '../parts/DateField.vue'
import FormButton from '../parts/FormButton.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { CODES, dateOf } from '../words'

// What each indicator weighs, today and from later days on.
type Kind = Schema['StaffWeightBody']['kind']
const KINDS: Kind[] = ['community', 'department']
const weights = useQuery(() => want(api.GET('/api/v1/staff/assessment-weights')))
const rowsOf = (kind: Kind) =>
  (weights.data.value?.items ?? []).filter((w) => w.kind === kind && (!w.until || w.until >= dateOf()))
const latestOf = (kind: Kind) => rowsOf(kind).filter((w) => !w.until)

const form = reactive({ from: '', weights: {} as Record<string, number> })
const sum = computed(() => Object.values(form.weights).reduce((total, weight) => total + Number(weight), 0))
function fill(kind: Kind) {
  const [year, month] = dateOf().split('-').map(Number) as [number, number]
  form.from = new Date(Date.UTC(year, month)).toISOString().slice(0, 10) // the first of the next month
  form.weights = Object.fromEntries(latestOf(kind).map((w) => [w.indicator, w.weight]))
}
async function store(kind: Kind) {
  await want(api.POST('/api/v1/staff/assessment-weights', { body: { ...form, kind } }))
  await weights.refresh()
}
</script>

<template>
  <PageHead title="考核权重" lead="新权重适用于生效日期及以后开始的考核期。">
    <template #crumb><RouterLink to="/assessments">考核与督查</RouterLink></template>
  </PageHead>
  <LoadState :data="weights.data.value" :failed="weights.failed.value" @again="weights.refresh">
    <div class="cols">
      <section v-for="kind in KINDS" :key="kind" class="card">
        <h2>{{ CODES.assessed[kind] }}</h2>
        <table class="t tight">
          <thead>
            <tr>
              <th>指标</th>
              <th>适用时间</th>
              <th class="n">权重</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="w in rowsOf(kind)" :key="w.indicator + w.from">
              <td>{{ w.label }}</td>
              <td>{{ w.from > dateOf() ? w.from + ' 起' : '现行' }}{{ w.until ? `，至 ${w.until}` : '' }}</td>
              <td class="n">{{ w.weight }} 分</td>
            </tr>
          </tbody>
        </table>
        <div class="ends">
          <FormButton
            :words="`修改${CODES.assessed[kind]}权重`"
            :keep="form"
            :run="() => store(kind)"
            @open="fill(kind)"
          >
            <label v-for="w in latestOf(kind)" :key="w.indicator">
              {{ w.label }}
              <input v-model.number="form.weights[w.indicator]" type="number" min="0" max="100" required />
            </label>
            <DateField v-model="form.from" label="生效日期" :min="dateOf()" required />
            <p class="hint w" :class="{ late: sum !== 100 }">合计 {{ sum }} 分，应为 100 分。</p>
          </FormButton>
        </div>
      </section>
    </div>
  </LoadState>
</template>

<style scoped>
.cols {
  grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
}
</style>
