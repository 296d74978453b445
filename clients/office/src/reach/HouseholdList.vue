<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import FigureLink from '../board/FigureLink.vue'
import DateField from '../parts/DateField.vue'
import FormButton from '../parts/FormButton.vue'
import DoorSearch from '../parts/DoorSearch.vue'
import LoadState from '../parts/LoadState.vue'
import PageTurner from '../parts/PageTurner.vue'
import { reword } from '../polls/poll'
import OwnerPhones from '../registry/OwnerPhones.vue'
import RevealPurpose from '../registry/RevealPurpose.vue'
import { recordDeliveries, STATES, type Motion, type Service } from '../service/service'
import { CODES, count, dateOf } from '../words'
import HouseholdDialog from './HouseholdDialog.vue'
import { ADVICE, describeContact, isWork, labelOf, useFilter, type Action, type Household } from './households'

// One row for each household, in the server's order of work. It is loaded again with each new summary.
const props = defineProps<{ motion: Motion; service: Service }>()
const emit = defineEmits<{ changed: [] }>()
const SIZES = { '': 20, many: 200 }
const TAGS = { served: 'done', announced: 'note', unserved: 'wait' }
const route = useRoute()
const id = props.motion.id

const next = useFilter<Action>('next', Object.keys(ADVICE))
const state = useFilter<(typeof STATES)[number]>('state', [...STATES])
const search = useFilter('q')
const size = useFilter<'many'>('size', ['many'])
const pageText = useFilter('page')
const page = computed({
  get: () => Math.max(1, parseInt(pageText.value) || 1),
  set: (number) => (pageText.value = number > 1 ? String(number) : ''),
})
const linkTo = (action?: Action) => ({ query: { ...route.query, page: undefined, next: action } })

const { data, failed, refresh } = useQuery(() => {
  const filters = { next: next.value || undefined, state: state.value || undefined, q: search.value || undefined }
  const query = { ...filters, page: page.value, page_size: SIZES[size.value] }
  return want(api.GET('/api/v1/staff/motions/{id}/households', { params: { path: { id }, query } }))
})
watch(() => props.service, refresh)
defineExpose({ refresh })
const rows = computed(() => data.value?.items ?? [])
const isToRing = (row: Household): boolean => row.next !== 'none' && !row.sold
const homesToRing = computed(() => rows.value.filter(isToRing).map((row) => row.property_id))
const steps = computed(() => data.value?.actions.filter((step) => step.heads || step.next === next.value) ?? [])
const current = computed(() => next.value || steps.value.find((step) => isWork(step.next))?.next)

const ticked = ref<string[]>([])
const tickable = computed(() => rows.value.filter((h) => h.service.state !== 'served').map((h) => h.service.voter_id))
const tickedRows = computed(() => rows.value.filter((h) => ticked.value.includes(h.service.voter_id)))
const allTicked = computed({
  get: () => ticked.value.length > 0 && ticked.value.length === tickable.value.length,
  set: (all) => (ticked.value = all ? tickable.value : []),
})
watch(data, (list) => {
  ticked.value = ticked.value.filter((voter) => tickable.value.includes(voter)) // nobody is recorded unseen
  if (list && !list.items.length && page.value > 1) page.value = Math.ceil(list.total / SIZES[size.value])
})
const day = ref('')
async function recordHanded(): Promise<void> {
  const items = ticked.value.map((voter_id) => ({ voter_id }))
  await recordDeliveries(id, 'handed', day.value, items)
  emit('changed')
}

const opened = ref<Household>()
</script>

<template>
  <section class="card">
    <div class="tools">
      <h2>逐户名单</h2>
      <DoorSearch v-model="search" />
      <select v-model="state" class="in" aria-label="送达情况">
        <option value="">全部送达情况</option>
        <option v-for="code in STATES" :key="code" :value="code">{{ CODES.service_state[code] }}</option>
      </select>
      <select v-model="size" class="in" aria-label="每页户数">
        <option v-for="(heads, value) in SIZES" :key="value" :value="value">每页 {{ heads }} 户</option>
      </select>
      <RevealPurpose :home-ids="homesToRing" />
      <FormButton
        v-if="ticked.length"
        :words="`所选 ${ticked.length} 户已当面送达`"
        deed="登记"
        :run="recordHanded"
        @open="day = dateOf()"
      >
        <p class="w">{{ tickedRows.map(labelOf).join('、') }}</p>
        <DateField v-model="day" label="送达日期" required />
        <p class="w hint">请对照领取签名表登记。交给租户的，不算送达业主。</p>
      </FormButton>
    </div>
    <LoadState :data="data" :failed="failed" @again="refresh">
      <nav class="tabs" aria-label="办理顺序">
        <RouterLink :to="linkTo()" replace :class="{ on: !next }" :aria-current="!next">全部</RouterLink>
        <RouterLink
          v-for="step in steps"
          :key="step.next"
          :to="linkTo(step.next)"
          replace
          :class="{ on: step.next === next }"
          :aria-current="step.next === next"
        >
          {{ reword(motion, CODES.household_action[step.next]!) }} {{ count(step.heads) }}
        </RouterLink>
      </nav>
      <p v-if="current" class="hint">{{ reword(motion, `${CODES.household_action[current]}：${ADVICE[current]}`) }}</p>
      <table v-if="rows.length" class="t tight cards">
        <thead>
          <tr>
            <th><input v-if="service.may_record" v-model="allTicked" type="checkbox" aria-label="选择本页" /> 房屋</th>
            <th>产权人</th>
            <th>送达</th>
            <th>最近联系</th>
            <th>下一步</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="row in rows" :key="row.service.voter_id">
            <td>
              <input
                v-if="service.may_record"
                v-model="ticked"
                type="checkbox"
                :value="row.service.voter_id"
                :disabled="row.service.state === 'served'"
                :aria-label="'选择' + labelOf(row)"
              />
              {{ labelOf(row) }}
            </td>
            <td>
              <OwnerPhones v-if="isToRing(row)" :home-id="row.property_id">{{ row.service.owners_masked }}</OwnerPhones>
              <template v-else>{{ row.service.owners_masked }}</template>
              <span v-if="row.sold" class="tag none">此后已过户</span>
              <FigureLink
                v-if="row.service.home_to_verify"
                class="tag wait"
                :to="'/bindings?home=' + row.service.home_to_verify"
                right="bindings.decide"
              >
                上门时请核实身份
              </FigureLink>
            </td>
            <td>
              <span class="tag" :class="TAGS[row.service.state]">{{ CODES.service_state[row.service.state] }}</span>
              {{ row.service.way && CODES.service_way[row.service.way] }} {{ row.service.tracking_number }}
              <span v-if="row.service.returned" class="tag none">曾有信件退回</span>
              <span v-if="row.service.recorded_late" class="tag none">截止后补登</span>
              <span v-if="row.service.late" class="tag late">截止后才送到</span>
            </td>
            <td data-label="最近联系">{{ reword(motion, describeContact(row)) || '—' }}</td>
            <td>
              <button class="link" :class="{ idle: !isWork(row.next) }" @click="opened = row">
                {{ reword(motion, CODES.household_action[row.next]!) }}
              </button>
            </td>
          </tr>
        </tbody>
      </table>
      <p v-else class="hint">没有符合条件的业主。</p>
      <PageTurner v-model="page" :total="data!.total" :size="SIZES[size]" unit="户" />
    </LoadState>
    <HouseholdDialog
      v-if="opened"
      :motion="motion"
      :household="opened"
      :editable="service.may_record"
      @close="opened = undefined"
      @changed="$emit('changed')"
    />
  </section>
</template>

<style scoped>
.tools {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px;
}
h2 {
  margin: 0 8px 0 0;
}
.in {
  width: auto;
  margin: 0;
}
.tabs {
  flex-wrap: wrap;
  padding: 10px 0 0;
  border: 0;
}
.hint {
  margin: 6px 0;
}
.idle {
  color: var(--ink-2);
  text-decoration: underline;
}
@media screen and (max-width: 600px) {
  .cards tr {
    grid-template-columns: 1fr auto;
  }
  .cards td:nth-child(3) {
    grid-column: 1 / -1;
  }
}
</style>
