<script setup lang="ts">
import { computed, onScopeDispose, ref } from 'vue'
import { usePolling } from '../api/polling'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import LineIcon from '../parts/LineIcon.vue'
import LoadState from '../parts/LoadState.vue'
import PageHead from '../parts/PageHead.vue'
import DeadlineList from './DeadlineList.vue'
import DoorsLeft from './DoorsLeft.vue'
import FirstDay from './FirstDay.vue'
import { groupJobs } from './groups'
import KindRows from './KindRows.vue'
import OpenDangers from './OpenDangers.vue'
import { loadTodo } from './summary'
import { sumOf } from './tasks'
import UncheckedCases from './UncheckedCases.vue'

const todo = useQuery(loadTodo)
usePolling(todo.refresh, 60_000)

const groups = computed(() => (todo.data.value ? groupJobs(todo.data.value) : []))
const doors = computed(() => todo.data.value?.items?.find((item) => item.group === 'doors'))
const unchecked = computed(() => todo.data.value?.items?.find((item) => item.group === 'unchecked'))

const today = new Intl.DateTimeFormat('zh-CN', { year: 'numeric', month: 'long', day: 'numeric', weekday: 'long', timeZone: 'Asia/Shanghai' }).format()

const printPage = () => window.print()

/** 1 to 9 open the row. */
const list = ref<HTMLElement>()
function key(event: KeyboardEvent) {
  if (/INPUT|TEXTAREA|SELECT/.test((event.target as Element).tagName)) return
  list.value?.querySelectorAll<HTMLElement>('tr:not(.folded) .act')[Number(event.key) - 1]?.click()
}
addEventListener('keydown', key)
onScopeDispose(() => removeEventListener('keydown', key))
</script>

<template>
  <PageHead title="今日待办" :crumb="today"><RouterLink class="button" to="/inbox">我的消息</RouterLink><button @click="printPage">打印今天的清单</button><RouterLink v-if="session.member!.rights.includes('notices.write')" class="button go" to="/notices/new">写通知</RouterLink></PageHead>
  <OpenDangers />
  <FirstDay />
  <LoadState :data="todo.data.value" :failed="todo.failed.value" @again="todo.refresh">
    <UncheckedCases v-if="unchecked" :cases="todo.data.value!.unchecked" :total="unchecked.count" />
    <div class="cols">
      <div ref="list" class="stack">
        <section v-if="!groups.length && !doors && !unchecked" class="card"><h2>待处理</h2><p class="soft">今天没有待处理事项。</p></section>
        <section v-for="group in groups" :key="group.name" class="card" :aria-label="group.name">
          <h2><LineIcon :name="group.icon" />{{ group.name }} <small>{{ sumOf(group.tasks, 'count') }} 项</small></h2>
          <table class="t tight cards">
            <tbody><KindRows v-for="kind in group.kinds" :key="kind.key" :kind="kind" /></tbody>
          </table>
        </section>
        <DoorsLeft v-if="doors?.count" :item="doors" />
      </div>
      <DeadlineList :deadlines="todo.data.value!.soon ?? []" />
    </div>
  </LoadState>
</template>

<style scoped>
.cols { grid-template-columns: 1.85fr 1fr; align-items: start; }
</style>
