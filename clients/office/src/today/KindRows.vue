<script setup lang="ts">
import { computed, ref } from 'vue'
import { linkToTicked } from '../board/board'
import { beginErrand, newEstateOwner, newLiftOwner } from '../way/errand'
import { fullDay } from '../words'
import type { Kind } from './groups'
import { sumOf, type Job } from './tasks'

// The rows of one kind of work. Many tasks fold into one row, which opens to all of them.
const props = defineProps<{ kind: Kind }>()
const MOST_LOOSE = 3
const folds = computed((): boolean => props.kind.tasks.length > MOST_LOOSE)
const isOpen = ref(false)
const overdue = computed((): number => sumOf(props.kind.tasks, 'overdue'))

/** 临江花园 1栋 3 件、2栋 4 件; of many estates only the first and how many. */
function placeWords({ places, count, measure }: Job): string {
  const estates = [...new Set(places.map((place) => place.estate).filter(Boolean))]
  if (estates.length > 1) return `${estates[0]}等 ${estates.length} 个小区`
  const placed = places.filter((place) => place.building)
  const parts = placed.map((place) => `${place.building} ${place.count} ${measure}`)
  const rest = count - sumOf(placed, 'count')
  if (parts.length && rest) parts.push(`其他 ${rest} ${measure}`)
  return [estates[0], parts.join('、')].filter(Boolean).join(' ')
}

/** Whether a row is done for several estates at once, on the board. */
const isBatch = ({ places }: Job): boolean => places.length > 1 && !!places[0]!.on_board
const linkOf = (task: Job): string => (isBatch(task) ? linkToTicked(task.places.map((p) => p.estate_id!)) : task.link)

/** After the next step of an estate or a lift, the clerk is led on to the one that follows. */
function leadOn(task: Job): void {
  const [place] = task.places
  if (!place?.step || isBatch(task)) return
  const { lift_plan_id: plan, unit_id: unit, estate_id: estate, estate: name = '' } = place
  beginErrand(plan ? newLiftOwner(plan, unit!, name) : newEstateOwner(estate!, name), place.step)
}
</script>

<template>
  <tr v-if="folds">
    <td class="n">
      <b :class="{ late: overdue }">{{ sumOf(kind.tasks, 'count') }}</b>
    </td>
    <td>{{ kind.label }}</td>
    <td class="soft">{{ kind.tasks[0]!.places[0]!.estate }}等 {{ kind.tasks.length }} 处</td>
    <td>
      <span v-if="overdue" class="late">{{ overdue }} {{ kind.tasks[0]!.measure }}超期</span>
    </td>
    <td class="n">
      <button
        class="link act"
        :aria-expanded="isOpen"
        :aria-label="(isOpen ? '收起：' : '展开：') + kind.label"
        @click="isOpen = !isOpen"
      >
        {{ isOpen ? '收起' : '展开' }}
      </button>
    </td>
  </tr>
  <tr v-for="(task, i) in kind.tasks" :key="i" :class="{ part: folds, folded: folds && !isOpen }">
    <td class="n">
      <b v-if="!folds || task.count > 1" :class="{ late: task.overdue }">{{ task.count }}</b>
    </td>
    <td>{{ folds && task.label === kind.label ? '' : task.label }}</td>
    <td :class="{ soft: !folds }">
      {{ placeWords(task) }}
      <span v-if="task.places[0]?.detail" class="detail">{{ task.places[0].detail }}</span>
    </td>
    <td>
      <span v-if="task.overdue" class="late">{{ task.overdue }} {{ task.measure }}超期</span>
      <span v-else-if="task.places[0]?.step?.due_on" class="soft">期限 {{ fullDay(task.places[0].step.due_on) }}</span>
    </td>
    <td class="n">
      <RouterLink class="card-link act" :to="linkOf(task)" :aria-label="'去办理：' + task.label" @click="leadOn(task)">
        去办理
      </RouterLink>
    </td>
  </tr>
</template>

<style scoped>
.detail {
  display: block;
  color: var(--ink);
}
td.n:first-child {
  width: 34px;
}
@media (min-width: 601px) {
  td:nth-child(2) {
    width: 32%;
  }
  td:nth-child(n + 4) {
    width: 1%;
    white-space: nowrap;
  }
}
@media screen {
  .folded {
    display: none !important; /* also where a narrow screen draws rows as cards */
  }
}
@media screen and (max-width: 600px) {
  .t.cards tr {
    grid-template-columns: auto 1fr auto;
    align-items: baseline;
  }
  .t.cards td {
    grid-column: 2;
  }
  .t.cards td.n:first-child {
    grid-column: 1;
    width: auto;
  }
  .t.cards td:last-child {
    grid-area: 1 / 3;
  }
}
</style>
