<script setup lang="ts">
import { computed } from 'vue'
import MotionTable from '../motions/MotionTable.vue'
import { beginErrand, newEstateOwner } from '../way/errand'
import { fullDay } from '../words'
import AffairCard from './AffairCard.vue'
import { hasEnded, listDone, listRunning, type Page } from './affairs'

// What an estate's earlier stages lack, what runs beside its next step, and what was done.
const props = defineProps<{ page: Page }>()
const votes = computed(() => props.page.motions.filter((motion) => !hasEnded(motion)))

function leadBack(): void {
  const { estate, way } = props.page
  if (way.next) beginErrand(newEstateOwner(estate.id, estate.name), way.next)
}
</script>

<template>
  <AffairCard v-if="page.way.lacking.length" v-slot="{ shown }" title="还缺" :rows="page.way.lacking">
    <ul class="queue">
      <li v-for="lack in shown" :key="lack.message">
        <span>{{ lack.message }}</span>
        <RouterLink v-if="lack.waiting" :to="lack.link" :aria-label="'查看：' + lack.message">查看</RouterLink>
        <RouterLink v-else :to="lack.link" :aria-label="'去补：' + lack.message" @click="leadBack">去补</RouterLink>
      </li>
    </ul>
  </AffairCard>
  <AffairCard
    title="同时在办"
    :none="votes.length ? '' : '没有其他正在办理的事。'"
    :rows="listRunning(page)"
    :first="5"
  >
    <template #before><MotionTable v-if="votes.length" :motions="votes" /></template>
    <template #default="{ shown }">
      <ul class="checks">
        <li v-for="row in shown" :key="row.link">
          <span class="tag" :class="row.late ? 'late' : 'wait'">{{ row.tag }}</span>
          <div>
            <RouterLink :to="row.link">{{ row.name }}</RouterLink>
            <small :class="{ late: row.late }">{{ row.state }}</small>
          </div>
        </li>
      </ul>
    </template>
  </AffairCard>
  <AffairCard v-slot="{ shown }" title="办过的事" none="办完的表决、公示和项目步骤会记在这里。" :rows="listDone(page)">
    <ol class="story">
      <li v-for="row in shown" :key="row.link + row.name">
        <time>{{ fullDay(row.at) }}</time>
        <div>
          <RouterLink :to="row.link">{{ row.name }}</RouterLink> <small>{{ row.state }}</small>
        </div>
      </li>
    </ol>
  </AffairCard>
</template>

<style scoped>
.checks li {
  grid-template-columns: 44px minmax(0, 1fr);
}
.story li {
  grid-template-columns: 110px minmax(0, 1fr);
}
</style>
