<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { endingsVersion } from '../endings/endings'
import LoadState from '../parts/LoadState.vue'
import PageTurner from '../parts/PageTurner.vue'
import { useAskedSection } from '../way/errand'
import { CODES } from '../words'
import DoubtCase from './DoubtCase.vue'
import { describeAct, mayHandleDoubts, type Doubt } from './doubts'

// The doubts of the area, or of one vote, survey, lift plan or home. On such a page it is folded while none is open.
const props = defineProps<{
  motionId?: string
  surveyId?: string
  planId?: string
  homeId?: string
  onlyOpen?: boolean
}>()
defineEmits<{ changed: [] }>()

const isOfArea = !(props.motionId || props.surveyId || props.planId || props.homeId)
const pageSize = isOfArea ? 20 : 5
const page = ref(1)
const openedId = ref('')
const isUnfolded = ref(isOfArea)
const section = useAskedSection('resolve_doubts')

const { data, failed, refresh } = useQuery(async (): Promise<{ items: Doubt[]; total: number }> => {
  if (!isOfArea && !mayHandleDoubts()) return { items: [], total: 0 }
  const query = {
    motion_id: props.motionId,
    survey_id: props.surveyId,
    lift_plan_id: props.planId,
    property_id: props.homeId,
    status: props.onlyOpen ? ('open' as const) : undefined,
    page: page.value,
    page_size: pageSize,
  }
  return want(api.GET('/api/v1/staff/doubts', { params: { query } }))
})
const items = computed(() => data.value?.items ?? [])
watch(endingsVersion, refresh)
watch(items, (list) => {
  if (!list.length) page.value = 1
  if (list[0]?.status === 'open') isUnfolded.value = true
})

function toggle(doubt: Doubt, click: MouseEvent): void {
  if (click.detail < 2) openedId.value = openedId.value === doubt.id ? '' : doubt.id
}
</script>

<template>
  <section v-if="isOfArea || failed || data?.total" ref="section" class="card doubts" aria-label="待核实">
    <h2 v-if="!isOfArea && isUnfolded">{{ page > 1 || items[0]?.status === 'open' ? '待核实' : '已核实' }}</h2>
    <LoadState :data="data" :failed="failed" @again="refresh">
      <p v-if="!data?.total">{{ onlyOpen ? '没有待核实的事项。' : '尚无存疑的投票或签字。' }}</p>
      <p v-else-if="!isUnfolded">
        {{ data.total }} 项存疑的{{ surveyId ? '回答' : '投票或签字' }}均已核实。
        <button class="link" @click="isUnfolded = true">查看结论</button>
      </p>
      <template v-else>
        <article v-for="doubt in items" :key="doubt.id">
          <div class="summary">
            <span class="tag" :class="doubt.status === 'open' ? 'wait' : 'none'">
              {{ doubt.proposed ? '待复核' : CODES.doubt_status[doubt.status!] }}
            </span>
            <p>
              <b>{{ isOfArea ? doubt.estate : '' }} {{ doubt.label }}</b>
              {{ doubt.why }}<br />
              <span class="soft">{{ doubt.title }}：{{ describeAct(doubt) }}</span>
            </p>
            <button :aria-expanded="openedId === doubt.id" @click="toggle(doubt, $event)">
              {{ openedId === doubt.id ? '收起' : doubt.allowed.length ? '核实' : '查看' }}
            </button>
          </div>
          <DoubtCase v-if="openedId === doubt.id" :doubt="doubt" @changed="$emit('changed')" />
        </article>
        <PageTurner
          v-if="isOfArea || data.total > pageSize"
          v-model="page"
          :total="data.total"
          :size="pageSize"
          unit="项"
        />
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.doubts {
  margin-bottom: 16px;
  overflow-wrap: anywhere;
}
article + article {
  border-top: 1px solid var(--line);
}
.summary {
  display: grid;
  grid-template-columns: auto 1fr auto;
  align-items: center;
  gap: 12px;
  padding: 8px 0;
}
</style>
