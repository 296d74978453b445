<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { allPages, api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import VoucherForm from '../funds/VoucherForm.vue'
import ActionNote from '../parts/ActionNote.vue'
import DoorSearch from '../parts/DoorSearch.vue'
import LineIcon from '../parts/LineIcon.vue'
import { opening } from '../registry/reveal'
import RevealPurpose from '../registry/RevealPurpose.vue'
import { count, yuan } from '../words'
import AmountForm from './AmountForm.vue'
import { groupByStairwell, listSaidPaid, percent, type Detail, type Home } from './collection'
import HomeDialog from './HomeDialog.vue'
import HomesColumn from './HomesColumn.vue'
import HomesSheet from './HomesSheet.vue'

// What each home is asked for, has paid and has answered.
const props = defineProps<{ collection: Detail; homes: Home[]; chosen?: string }>()
const emit = defineEmits<{ changed: []; pay: [home: Home] }>()
const AT_A_GLANCE = 24
const FILTERS: Record<string, (home: Home) => boolean> = {
  未交齐: (home) => home.open_fen > 0,
  说已交: (home) => !!home.said_paid_on,
  不出: (home) => home.declined,
  待退: (home) => home.refund_claim_fen > 0,
}
const isDraft = computed((): boolean => props.collection.status === 'draft')
const filter = ref('')
const building = ref('')
const door = ref('') // searched in all buildings
watch(building, () => (door.value = ''))
const search = useQuery(async () => {
  if (!door.value) return undefined
  const params = { path: { id: props.collection.id }, query: { q: door.value } }
  const { items } = await want(allPages.GET('/api/v1/staff/collections/{id}/homes', { params }))
  return new Set(items.map((home) => home.property_id))
})

const narrowed = computed((): Home[] => {
  const found = search.data.value
  return props.homes.filter((home) =>
    found ? found.has(home.property_id) : [home.building, ''].includes(building.value),
  )
})
const pills = computed(() =>
  Object.entries(FILTERS)
    .map(([words, fits]) => ({ words, homes: narrowed.value.filter(fits).length }))
    .filter((pill) => pill.homes || pill.words === filter.value),
)
const shown = computed((): Home[] => narrowed.value.filter(FILTERS[filter.value] ?? Boolean))
const isOneBuilding = computed((): boolean => !!building.value && !door.value)

/** Says how many homes of the filter are left out because one building is chosen. It is empty if none are. */
const leftOut = computed((): string => {
  const others = props.homes.filter(FILTERS[filter.value] ?? Boolean).length - shown.value.length
  if (!isOneBuilding.value || !others) return ''
  return `只列出${building.value}的 ${count(shown.value.length)} 户，其他楼栋还有 ${count(others)} 户${filter.value}。`
})
const purpose = ref<InstanceType<typeof RevealPurpose>>()

// A purpose opens one building of a long list, not all of them at once.
watch(opening, (opened) => {
  if (opened && props.homes.length > AT_A_GLANCE && !door.value && props.collection.buildings.length > 1) {
    building.value ||= shown.value[0]?.building ?? ''
  }
})

/** Stairwells stand side by side. Other homes that fit on the page are halved. */
const columns = computed((): Home[][] => {
  const stairwells = groupByStairwell(shown.value)
  if (stairwells.length === 2 || (stairwells.length > 2 && shown.value.length > AT_A_GLANCE)) return stairwells
  const half = Math.ceil(shown.value.length / 2)
  return [shown.value.slice(0, half), shown.value.slice(half)].filter((column) => column.length)
})

const scroller = ref<HTMLElement>()
watch(
  () => props.chosen,
  async () => {
    await nextTick()
    const row = scroller.value?.querySelector('.chosen')
    const box = scroller.value?.getBoundingClientRect()
    if (row && box) scroller.value!.scrollTop += row.getBoundingClientRect().top - box.top - box.height / 2
  },
)

const describeBuilding = (b: Detail['buildings'][number]): string =>
  isDraft.value
    ? b.building
    : `${b.building}，出资率 ${percent(b.share_bp)}，交齐 ${b.homes_paid} / ${b.homes_asked} 户` +
      (b.refund_claim_fen ? `，应退 ${yuan(b.refund_claim_fen)} 元` : '')

const opened = ref<Home>()
const corrected = ref<Schema['AskedHomeBody']>()
const refunded = ref<Home>()
const awaited = computed((): string[] => listSaidPaid(props.homes.filter((home) => home.may_pay_late)))

// A home has a pledge, which holds its vouchers, from its first promise or payment on.
const inHand = computed(() => opened.value ?? refunded.value)
const { data: pledges, failed: pledgesFailed } = useQuery(async () => {
  if (!inHand.value) return []
  const ledger = { purpose_type: 'estate', purpose_id: props.collection.estate_id } as const
  const query = { ...ledger, property_id: inHand.value.property_id, page_size: 200 }
  return (await want(api.GET('/api/v1/staff/pledges', { params: { query } }))).items
})
const pledge = computed(() => pledges.value?.find(({ id }) => id === inHand.value?.pledge_id))

function open(home: Home): void {
  if (isDraft.value) corrected.value = home
  else opened.value = home
}

function closeChanged(): void {
  opened.value = undefined
  refunded.value = undefined
  emit('changed')
}

/** Names what the table is narrowed to, for its printout. */
const selection = computed((): string =>
  [door.value ? `门牌“${door.value}”` : building.value, filter.value].filter(Boolean).join('，'),
)

async function goOn(to: 'pay' | 'correct'): Promise<void> {
  const home = opened.value!
  opened.value = undefined
  await nextTick()
  if (to === 'pay') emit('pay', home)
  else corrected.value = home
}
</script>

<template>
  <section class="card flat collection-homes" aria-label="各户">
    <h2>
      <LineIcon name="house" />各户
      <small>
        {{ isOneBuilding ? `${building} ${count(narrowed.length)} 户，共 ` : '' }}{{ count(homes.length) }} 户 ·
        单位：元{{ isDraft ? ' · 点房号可设为免交' : '' }}
      </small>
      <RevealPurpose v-if="!isDraft" ref="purpose" :home-ids="shown.map((home) => home.property_id)" />
      <HomesSheet
        v-if="!isDraft && shown.length"
        :collection="collection"
        :homes="shown"
        :selection="selection"
        :left-out="leftOut"
        :is-loading="!!purpose?.busy"
      />
      <span v-if="!isDraft" class="pills">
        <button :class="{ on: !filter }" :aria-pressed="!filter" @click="filter = ''">全部</button>
        <button
          v-for="{ words, homes: n } in pills"
          :key="words"
          :class="{ on: filter === words }"
          :aria-pressed="filter === words"
          @click="filter = words"
        >
          {{ words }} {{ n }}
        </button>
      </span>
    </h2>
    <p v-if="homes.length > AT_A_GLANCE" class="narrowing">
      <select v-if="collection.buildings.length > 1" v-model="building" class="in" aria-label="楼栋">
        <option value="">全部楼栋</option>
        <option v-for="b in collection.buildings" :key="b.building" :value="b.building">
          {{ describeBuilding(b) }}
        </option>
      </select>
      <DoorSearch v-model="door" />
    </p>
    <p v-if="leftOut" class="told left-out" role="status">
      <b>{{ leftOut }}</b>
      <button @click="building = ''">显示全部楼栋</button>
    </p>
    <ActionNote :refused="search.failed.value ?? pledgesFailed" />
    <div ref="scroller" class="scroller">
      <p v-for="home in collection.unasked" :key="home.property_id">
        {{ home.label }} 在发布以后才列入名册，尚未参加。<button class="link" @click="corrected = home">补入</button>
      </p>
      <p v-if="homes.length && !shown.length" class="soft" role="status">
        {{ narrowed.length ? '没有这样的住户。' : '这项筹资中没有这个门牌。' }}
      </p>
      <div class="columns">
        <div v-for="(column, i) in columns" :key="i">
          <HomesColumn :homes="column" :is-draft="isDraft" :chosen="chosen" @open="open" @refund="refunded = $event" />
        </div>
      </div>
    </div>
    <HomeDialog
      v-if="opened"
      :collection="collection"
      :home="opened"
      :pledge="pledge"
      @close="opened = undefined"
      @correct="goOn('correct')"
      @pay="goOn('pay')"
      @changed="closeChanged"
    />
    <AmountForm
      v-if="corrected"
      :collection="collection"
      :home="corrected"
      @close="corrected = undefined"
      @stored="emit('changed')"
    />
    <VoucherForm
      v-if="refunded && pledge"
      :pledge="pledge"
      kind="refunds"
      :dues="refunded.refunds_due"
      @close="closeChanged"
    >
      <p v-if="awaited.length" class="told w">
        {{ awaited.join('、') }}说已交，还没有登记。请先查账：开始退还以后，不能再登记交款。
      </p>
    </VoucherForm>
  </section>
</template>

<style scoped>
.collection-homes {
  display: flex;
  flex-direction: column;
}
.narrowing {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 12px;
  padding: 0 20px 10px;
}
.narrowing select {
  width: auto;
  max-width: 100%;
  margin: 0;
}
.left-out {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 12px;
  align-items: center;
  margin: 0 20px 10px;
}
.scroller {
  flex: 1 1 auto;
  min-height: 0;
  overflow: auto;
}
.scroller > p {
  padding: 0 20px 10px;
}
.columns {
  display: grid;
  grid-template-columns: 1fr 1fr;
}
.columns > :nth-child(even) {
  border-left: 1px solid var(--line);
}
@media (max-width: 700px) {
  .columns {
    grid-template-columns: 1fr;
  }
}
</style>
