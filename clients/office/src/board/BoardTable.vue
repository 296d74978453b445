<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import PageTurner from '../parts/PageTurner.vue'
import { ESTATE_STAGES, LIFT_STAGES } from '../way/stages'
import { PAGE_SIZE, type Board, type BoardItem } from './board'
import BoardRow from './BoardRow.vue'

// The board's rows under its filters. The slot says what to do where there are none at all.
const props = defineProps<{ board: Board; of: 'estates' | 'lifts' }>()
const ticked = defineModel<BoardItem[]>('ticked') // without it, nothing can be ticked
const route = useRoute()
const router = useRouter()
const stages = props.of === 'lifts' ? LIFT_STAGES : ESTATE_STAGES
const TABS = { estates: '小区', lifts: '电梯' }

const offered = computed((): string[] =>
  Object.keys(stages.words).filter((stage) => props.board.stages[stage] || stage === route.query.stage),
)

const isTicked = (row: BoardItem): boolean => !!ticked.value?.some((other) => other.estate_id === row.estate_id)
const isAllTicked = computed((): boolean => props.board.items.every(isTicked))

/** Ticks stay when the page or the filter changes. */
function tick(rows: BoardItem[], isOn: boolean): void {
  const others = ticked.value!.filter((other) => !rows.some((row) => row.estate_id === other.estate_id))
  ticked.value = isOn ? [...others, ...rows] : others
}

const readChoice = (event: Event): string | undefined => (event.target as HTMLSelectElement).value || undefined

/** A stage takes the place of a state of consent, so that the list is as long as the chosen count says. */
function filterBy(change: { area?: string; zone?: string; stage?: string; page?: number }): void {
  const { area, zone, stage } = route.query
  const consent = 'stage' in change ? undefined : route.query.consent
  void router.replace({ query: { area, zone, stage, consent, ...change } })
}
</script>

<template>
  <section class="card flat board">
    <div class="caption">
      <div v-if="board[of]" class="stages" role="group" aria-label="按阶段筛选">
        <button :aria-pressed="!route.query.stage && !route.query.consent" @click="filterBy({ stage: undefined })">
          全部 <b>{{ board.summary?.estates ?? board[of] }}</b>
        </button>
        <button
          v-for="stage in offered"
          :key="stage"
          :aria-pressed="route.query.stage === stage"
          @click="filterBy({ stage: route.query.stage === stage ? undefined : stage })"
        >
          {{ stages.words[stage] }} <b>{{ board.stages[stage] ?? 0 }}</b>
        </button>
      </div>

      <select
        class="in stage-choice"
        aria-label="阶段"
        :value="route.query.stage ?? ''"
        @change="filterBy({ stage: readChoice($event) })"
      >
        <option value="">全部阶段</option>
        <option v-for="stage in offered" :key="stage" :value="stage">
          {{ stages.words[stage] }} {{ board.stages[stage] ?? 0 }}
        </option>
      </select>
      <select
        v-if="board.parts.length > 1"
        class="in"
        aria-label="辖区"
        :value="route.query.area ?? ''"
        @change="filterBy({ area: readChoice($event), zone: undefined })"
      >
        <option value="">{{ board.parts[0]!.type === 'street' ? '全部街道' : '全部社区' }}</option>
        <option v-for="part in board.parts" :key="part.code" :value="part.code">{{ part.name }}</option>
      </select>
      <select
        v-if="board.zones || route.query.zone"
        class="in"
        aria-label="片区"
        :value="route.query.zone ?? ''"
        @change="filterBy({ zone: readChoice($event) })"
      >
        <option value="">全部片区</option>
        <option v-for="zone in board.zones" :key="zone">{{ zone }}</option>
      </select>
      <p class="tabs">
        <RouterLink
          v-for="(words, tab) in TABS"
          :key="tab"
          :class="{ on: tab === of }"
          :to="{ path: '/' + tab, query: { area: route.query.area } }"
        >
          {{ words }} {{ board[tab] }}
        </RouterLink>
      </p>
    </div>
    <div v-if="!board[of]" class="empty"><slot /></div>
    <div v-else-if="!board.items.length" class="empty">
      <p>这里没有{{ TABS[of] }}。</p>
      <p><button @click="filterBy({ stage: undefined })">看全部</button></p>
    </div>
    <table v-else class="t">
      <thead>
        <tr>
          <th v-if="ticked" class="choose">
            <input
              type="checkbox"
              aria-label="全选本页"
              :checked="isAllTicked"
              :indeterminate="!isAllTicked && board.items.some(isTicked)"
              @change="tick(board.items, !isAllTicked)"
            />
          </th>
          <th>{{ of === 'lifts' ? '单元' : '小区' }}</th>
          <th>阶段</th>
          <th>居民同意</th>
          <th>{{ of === 'lifts' ? '住户出资' : '居民出资（不含电梯）' }}</th>
          <th v-if="of === 'estates'">满意率</th>
          <th>下一步</th>
        </tr>
      </thead>
      <tbody>
        <BoardRow
          v-for="row in board.items"
          :key="row.unit_id ?? row.estate_id"
          :row="row"
          :stages="stages"
          :names-street="board.area.type === 'county'"
          :class="{ ticked: isTicked(row) }"
        >
          <td v-if="ticked" class="choose desk-only">
            <input
              type="checkbox"
              :aria-label="'选择' + row.name"
              :checked="isTicked(row)"
              @change="tick([row], !isTicked(row))"
            />
          </td>
        </BoardRow>
      </tbody>
    </table>
    <PageTurner
      v-if="board.total > PAGE_SIZE"
      :model-value="Number(route.query.page ?? 1)"
      :total="board.total"
      :size="PAGE_SIZE"
      :unit="of === 'lifts' ? '部电梯' : '个小区'"
      @update:model-value="filterBy({ page: $event })"
    />
  </section>
</template>

<style scoped>
.stages {
  display: flex;
  flex-wrap: wrap;
  flex: 1;
  gap: 2px;
}
.stages button {
  padding: 4px 11px;
  border: 0;
  border-radius: 15px;
  background: none;
  color: var(--ink-2);

  white-space: nowrap;
}
.stages [aria-pressed='true'] {
  background: var(--brand-deep);
  color: #fff;
}
.caption {
  display: flex;
  align-items: center;
  gap: 12px;
  padding: 9px 14px;
}
.t th {
  padding-top: 7px;
  border: 0;
  background: var(--ground);
}
.t :deep(tr > :first-child) {
  padding-left: 18px;
}
.t :deep(tr > :last-child) {
  padding-right: 14px;
}
.board > :deep(:not(.caption, table)) {
  margin: 12px 18px;
}
.t tr > .choose:first-child {
  width: 50px;
  min-width: 0;
  padding: 0 8px 0 18px;
  vertical-align: middle;
}
.choose input {
  display: block;
  width: 17px;
  height: 17px;
  accent-color: var(--brand);
}
.ticked {
  background: #f0f7f6;
}
.caption select {
  width: auto;
  min-width: 0;
  max-width: 12em;
  margin: 0;
  padding: 4px;
}
.caption .tabs {
  margin: 0;
  padding: 0;
  border: 0;
}
.stage-choice {
  display: none;
}
@media screen and (max-width: 600px) {
  .stage-choice {
    display: block;
  }
  .caption select {
    flex: 1 0 6em;
  }
  .stages,
  thead {
    display: none;
  }
  .card.board {
    padding: 0;
    border: 0;
    background: none;
  }
  .caption {
    flex-wrap: wrap;
    gap: 6px;
    padding: 0 0 8px;
  }
  .board .t :deep(tr > td) {
    padding: 0;
  }
  table,
  tbody {
    display: block;
  }
}
</style>
