<script setup lang="ts">
import { computed, onScopeDispose } from 'vue'
import { useRouter } from 'vue-router'
import type { Schema } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import { beginErrand, newEstateOwner, newLiftOwner } from '../way/errand'
import { CODES, dayAndTime, fullDay, timeOf } from '../words'
import DeadlineList from './DeadlineList.vue'
import DoorsLeft from './DoorsLeft.vue'
import FirstDay from './FirstDay.vue'
import { linkOf, splitTasks } from './links'
import { loadTodo } from './todo'

type Item = Schema['ReportingJob']
const router = useRouter()
const todo = useQuery(loadTodo)
const minute = window.setInterval(todo.refresh, 60_000)
onScopeDispose(() => clearInterval(minute))

const rows = computed(() => {
  const items = (todo.data.value?.items ?? []).filter((item) => item.code !== 'doors' && item.count > 0).flatMap(splitTasks)
  return items.sort((a, b) => Number(b.overdue > 0) - Number(a.overdue > 0))
})
const doors = computed(() => todo.data.value?.items?.find((item) => item.code === 'doors'))
const danger = computed(() => todo.data.value?.danger?.[0]) // never two on a screen

/** 临江花园 1栋 3、2栋 4; of many estates only the first and how many. */
function placeWords(item: Item): string {
  const estates = [...new Set(item.places?.map((p) => p.estate).filter(Boolean))]
  if (estates.length > 1) return `${estates[0]}等 ${estates.length} 个小区`
  return [estates[0], item.places?.filter((p) => p.building).map((p) => `${p.building} ${p.count}`).join('、')].filter(Boolean).join(' ')
}
const today = new Intl.DateTimeFormat('zh-CN', { year: 'numeric', month: 'long', day: 'numeric', weekday: 'long', timeZone: 'Asia/Shanghai' }).format()

const printPage = () => window.print()

/** After the next step of an estate or a lift, the clerk is led on to the one that follows. */
function leadOn({ places: [place] }: Item) {
  if (!place?.step) return
  const { lift_plan_id: plan, unit_id: unit, estate_id: estate, estate: name = '' } = place
  beginErrand(plan ? newLiftOwner(plan, unit!, name) : newEstateOwner(estate!, name), place.step)
}

/** 1 to 9 open the row. */
function key(event: KeyboardEvent) {
  const link = /INPUT|TEXTAREA|SELECT/.test((event.target as Element).tagName) ? undefined : rows.value[Number(event.key) - 1]
  if (!link || !linkOf(link)) return
  leadOn(link)
  void router.push(linkOf(link)!)
}
addEventListener('keydown', key)
onScopeDispose(() => removeEventListener('keydown', key))
</script>

<template>
  <PageHead title="今日待办" :crumb="today"><RouterLink class="button" to="/inbox">我的消息</RouterLink><button @click="printPage">打印今天的清单</button></PageHead>
  <FirstDay />
  <LoadState :data="todo.data.value" :failed="todo.failed.value" @again="todo.refresh">
    <div v-if="danger" class="now-do">
      <b>{{ CODES.danger[danger.danger!] }}</b>
      <span>{{ danger.estate }} {{ danger.building }}，{{ timeOf(danger.danger_at ?? danger.filed_at) }} 上报，须在 {{ dayAndTime(danger.due_at) }} 前到场处理。</span>
      <RouterLink v-if="todo.data.value!.danger.length > 1" class="late" to="/complaints?list=danger">还有其他险情 ›</RouterLink>
      <RouterLink class="button" :to="'/complaints/' + danger.id">马上处理</RouterLink>
    </div>
    <div class="cols">
      <div class="stack">
        <section class="card">
          <h2>待处理</h2>
          <p v-if="!rows.length" class="soft">今天没有待处理事项。</p>
          <table v-else class="t cards">
            <tbody>
              <tr v-for="item in rows" :key="item.code + linkOf(item) + placeWords(item)">
                <td class="n"><b :class="{ late: item.overdue }">{{ item.count }}</b></td><td>{{ item.label }}</td><td class="soft">{{ placeWords(item) }}</td>
                <td><span v-if="item.overdue" class="late">{{ item.overdue }} 件超期</span><span v-else-if="item.places[0]?.step?.due_on" class="soft">期限 {{ fullDay(item.places[0].step.due_on) }}</span></td>
                <td class="n"><RouterLink v-if="linkOf(item)" class="card-link" :to="linkOf(item)!" :aria-label="'去办理：' + item.label" @click="leadOn(item)">去办理</RouterLink></td>
              </tr>
            </tbody>
          </table>
        </section>
        <DoorsLeft v-if="doors?.count" :item="doors" />
      </div>
      <DeadlineList :deadlines="todo.data.value!.soon ?? []" />
    </div>
  </LoadState>
</template>

<style scoped>
.cols { grid-template-columns: 1.85fr 1fr; align-items: stretch; }
td.n:first-child { width: 34px; }
@media screen and (max-width: 600px) {
  .cards tr { grid-template-columns: auto 1fr auto; align-items: baseline; }
  .cards td { grid-column: 2; }
  .cards td.n:first-child { grid-column: 1; width: auto; }
  .cards td:last-child { grid-area: 1 / 3; }
}
</style>
