<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import PageTurner from '../parts/PageTurner.vue'
import { ESTATE_STAGES, LIFT_STAGES } from '../way/stages'
import { PAGE_SIZE, type Board } from './board'
import BoardRow from './BoardRow.vue'

// The board's rows under its filters. The slot says what to do where there are none at all.
const props = defineProps<{ board: Board; of: 'estates' | 'lifts' }>()
const route = useRoute()
const router = useRouter()
const stages = props.of === 'lifts' ? LIFT_STAGES : ESTATE_STAGES
const TABS = { estates: '小区', lifts: '电梯' }

const offered = computed((): string[] =>
  Object.keys(stages.words).filter((stage) => stages.along.includes(stage) || props.board.stages[stage]),
)

const readChoice = (event: Event): string | undefined => (event.target as HTMLSelectElement).value || undefined

function filterBy(change: { area?: string; stage?: string; page?: number }): void {
  const { area, stage } = route.query
  void router.replace({ query: { area, stage, ...change } })
}
</script>

<template>
  <div v-if="board[of]" class="stages" role="group" aria-label="按阶段筛选">
    <button :aria-pressed="!route.query.stage" @click="filterBy({ stage: undefined })">
      全部 <b>{{ board[of] }}</b>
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
  <section class="card board">
    <div class="caption">
      <h2>需要关注的排在前面</h2>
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
        @change="filterBy({ area: readChoice($event) })"
      >
        <option value="">{{ board.parts[0]!.type === 'street' ? '全部街道' : '全部社区' }}</option>
        <option v-for="part in board.parts" :key="part.code" :value="part.code">{{ part.name }}</option>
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
      <p><button @click="filterBy({ stage: undefined })">看全部阶段</button></p>
    </div>
    <table v-else class="t">
      <thead>
        <tr>
          <th>{{ of === 'lifts' ? '单元' : '小区' }}</th>
          <th>阶段</th>
          <th>居民意见</th>
          <th class="n">出资率</th>
          <th v-if="of === 'estates'">险情和超期</th>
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
        />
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
  gap: 4px;
  margin-bottom: 16px;
}
.stages button {
  flex: 1;
  padding: 7px 12px;
  border: 0;
  background: #e7ebec;
  color: var(--ink-2);
  font-size: 13px;
  text-align: left;
  white-space: nowrap;
}
.stages [aria-pressed='true'] {
  background: var(--brand-soft);
  box-shadow: inset 0 -2px var(--brand);
  color: var(--brand-deep);
}
.caption {
  display: flex;
  align-items: center;
  gap: 12px;
  margin-bottom: 8px;
}
.caption h2 {
  flex: 1;
}
.caption select {
  width: auto;
  min-width: 0;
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
  .caption h2,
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
  }
  table,
  tbody {
    display: block;
  }
}
</style>
