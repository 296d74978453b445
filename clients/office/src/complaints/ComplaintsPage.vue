<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import LoadState from '../parts/LoadState.vue'
import MenuButton from '../parts/MenuButton.vue'
import PageHead from '../parts/PageHead.vue'
import PageTurner from '../parts/PageTurner.vue'
import CaseRow from './CaseRow.vue'
import CaseView from './CaseView.vue'
import HandoverNote from './HandoverNote.vue'
import { isOpen, isUnassigned } from './steps'
import TicketImport from './TicketImport.vue'
import DownloadButton from '../parts/DownloadButton.vue'
import BulkAssignment from './BulkAssignment.vue'

// The cases on the left, the one that is open on the right. A phone shows one of the two.
const props = defineProps<{ id?: string }>()
const SIZE = 50
const MINE: Record<string, string> = { department: '待部门办理', community: '待社区办理' }
const LISTS = { mine: MINE[session.member?.role ?? ''] ?? '待街道办理', danger: '险情', unchecked: '待听待看', untold: '待告知', held: '待转交', open: '在办', due_today: '今日到期', overdue: '超期', all: '全部' }
type ListName = keyof typeof LISTS

const route = useRoute()
const router = useRouter()
const estateId = computed(() => (route.query.estate_id as string) || undefined)
const readList = () => route.query.list as ListName | undefined
const list = ref<ListName>(readList() ?? 'mine')
const words = ref((route.query.q as string) ?? '')
const page = ref(1)

// 今日待办 leads to the unchecked, the untold, the held and the open cases; they need no tab otherwise.
const tabs = computed(() => (Object.keys(LISTS) as ListName[]).filter((name) => !['unchecked', 'untold', 'held', 'open'].includes(name) || readList() === name))

watch(readList, (named) => (list.value = named ?? (tabs.value.includes(list.value) ? list.value : 'mine')))

const filter = computed(() => ({ list: list.value === 'all' ? undefined : list.value, q: words.value.trim() || undefined, estate_id: estateId.value }))
const address = computed(() => ({ ...filter.value, list: list.value === 'mine' ? undefined : list.value }))
watch(filter, () => (page.value = 1))
watch(() => props.id, (id) => id && window.scrollTo(0, 0)) // The case begins beside the top of the list.

const cases = useQuery(() => want(api.GET('/api/v1/staff/complaints', { params: { query: { ...filter.value, page: page.value, page_size: SIZE } } })))
const items = computed(() => cases.data.value?.items ?? [])

/** Names the part of an office's own list to which a case belongs. The server sorts the list by these parts. */
function partOf(c?: Schema['CaseBody']): string {
  if (!c || list.value !== 'mine') return ''
  if (!isOpen(c)) return '已答复，待回访'
  if (session.member?.role !== 'community') return ''
  return isUnassigned(c) ? '街道尚未派单，社区可以直接答复' : '街道交给社区办理的'
}
const estateName = computed(() => items.value.find((c) => c.estate_id === estateId.value)?.estate ?? '所选小区')
const opened = computed(() => props.id || items.value[0]?.id)
const open = (id: string) => router.push({ path: '/complaints/' + id, query: address.value })

function step(by: number) {
  const next = items.value[items.value.findIndex((c) => c.id === opened.value) + by]
  if (next) void open(next.id)
}
const may = (right: string) => session.member!.rights.includes(right)
const assigning = ref(false)
const assignments = ref(0) // the open case is read anew after each
const handovers = ref<Schema['ComplaintsAssignmentResult'][]>([])
function assigned(results: Schema['ComplaintsAssignmentResult'][]) {
  handovers.value.push(...results)
  assignments.value++
  void cases.refresh()
}
const transferred = ref('') // the number of the case that another street has now
async function leaveTransferred(number: string) {
  transferred.value = number
  await cases.refresh()
  await router.replace({ path: '/complaints', query: address.value })
}
const loadTable = () => api.GET('/api/v1/staff/complaints.xlsx', { params: { query: filter.value }, parseAs: 'blob' })
const importing = ref(false)
</script>

<template>
  <PageHead title="投诉" :class="{ 'on-case': id }">
    <template #crumb><RouterLink v-if="id" class="phone-only button back" :to="{ path: '/complaints', query: address }">‹ 返回清单</RouterLink></template>
    <button v-if="may('complaints.conduct')" @click="importing = true">导入 12345 工单</button>
    <MenuButton v-if="may('complaints.conduct') || may('complaints.figures')" words="更多">
      <button v-if="may('complaints.conduct')" @click="assigning = true">批量派单</button>
      <RouterLink v-if="may('complaints.figures')" class="button" to="/complaints/statistics">统计</RouterLink>
      <RouterLink v-if="may('complaints.conduct')" class="button" to="/complaints/alerts">预警与督办</RouterLink>
      <DownloadButton v-if="may('complaints.conduct')" name="投诉清单.xlsx" :load="loadTable">下载当前清单</DownloadButton>
    </MenuButton>
    <RouterLink v-if="may('complaints.file')" class="button" :class="{ go: cases.data.value && !opened }" to="/complaints/new">代居民登记</RouterLink>
  </PageHead>
  <HandoverNote v-for="(h, i) in handovers" :id="h.id" :key="i" :number="h.number ?? ''" :departments="h.without_account ?? []" printable>{{ h.number }}：</HandoverNote>
  <div class="beside">
    <section class="card flat" :class="{ 'desk-only': id }">
      <div class="tabs">
        <button v-for="name in tabs" :key="name" :class="{ on: list === name }" :aria-pressed="list === name" @click="list = name">{{ LISTS[name] }}</button>
        <input v-model.lazy="words" class="in" aria-label="按编号、楼栋、小区、内容查找" placeholder="查找编号、小区或居民说的话" />
      </div>
      <p v-if="estateId" class="told ok estate">
        只看{{ estateName }}
        <RouterLink :to="{ path: '/complaints', query: { ...address, estate_id: undefined } }">查看全部小区</RouterLink>
      </p>
      <p v-if="transferred" class="told ok estate" role="status">{{ transferred }} 已转交，等对方街道受理。</p>
      <p v-if="filter.q && list !== 'all'" class="told estate">
        只在“{{ LISTS[list] }}”中查找
        <button class="link" @click="list = 'all'">查找所有投诉</button>
      </p>
      <LoadState :data="cases.data.value" :failed="cases.failed.value" @again="cases.refresh">
        <ul class="pick-list" tabindex="0" aria-label="投诉，用上下键选择" @keydown.down.prevent="step(1)" @keydown.up.prevent="step(-1)">
          <template v-for="(c, i) in items" :key="c.id">
            <li v-if="partOf(c) !== partOf(items[i - 1])" class="part"><h2>{{ partOf(c) }}</h2></li>
            <CaseRow :case="c" :open="c.id === opened" @click="open(c.id)" />
          </template>
        </ul>
        <div class="inside">
          <p v-if="!items.length">{{ list === 'mine' ? '没有待办理的投诉。' : '没有这样的投诉。' }}</p>
          <PageTurner v-else v-model="page" :total="cases.data.value!.total" :size="SIZE" unit="件" />
          <p class="hint">天数都按工作日算。</p>
        </div>
      </LoadState>
    </section>
    <CaseView v-if="opened" :id="opened" :key="opened + assignments" :class="{ 'desk-only': !id }" @changed="cases.refresh" @transferred="leaveTransferred" />
    <section v-else class="card desk-only"><p class="soft">点左边一件，看它的办理经过。</p></section>
  </div>
  <BulkAssignment v-if="assigning" @close="assigning = false" @assigned="assigned" />
  <TicketImport v-if="importing" @close="importing = false" @filed="cases.refresh" />
</template>

<style scoped>
.tabs { flex-wrap: wrap; }
.in { flex: 1 100%; min-width: 0; margin: 0 0 0 auto; padding: 2px 8px; font-size: 13px; }
.part h2 { margin: 0; color: var(--ink-2); font-size: 13px; }
.inside { padding: 4px 20px 14px; }
.estate { display: flex; justify-content: space-between; gap: 10px; margin: 8px 10px; }
.estate a { flex: none; text-decoration: underline; }
@media screen and (max-width: 600px) {
  .beside > :first-child { max-height: none; }
  .on-case :deep(.acts) { display: none; }
  .on-case > :deep(:first-child) { display: flex; align-items: center; gap: 12px; }
  .back { display: block; padding: 9px 12px; text-decoration: none; }
}
</style>
