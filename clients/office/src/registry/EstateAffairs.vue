<script setup lang="ts">
import { beginErrand, newEstateOwner } from '../way/errand'
import OutsideButton from '../outside/OutsideButton.vue'
import AffairCard from './AffairCard.vue'
import { listRunning, type Page } from './affairs'

// What runs beside an estate's next step, and what its earlier stages lack.
const props = defineProps<{ page: Page }>()

function leadBack(): void {
  const { estate, way } = props.page
  if (way.next) beginErrand(newEstateOwner(estate.id, estate.name), way.next)
}
</script>

<template>
  <AffairCard v-slot="{ row }" title="同时在办" icon="layers" :rows="listRunning(page)">
    <div class="affair">
      <span class="tag" :class="row.late ? 'late' : 'wait'">{{ row.tag }}</span>
      <div>
        <RouterLink :to="row.link">{{ row.name }}</RouterLink>
        <small :class="{ late: row.late }">{{ row.state }}</small>
      </div>
    </div>
  </AffairCard>
  <AffairCard v-slot="{ row }" title="还缺" icon="triangle-alert" :rows="page.way.lacking">
    <div>
      {{ row.message }}<span v-if="row.optional" class="soft">（选填）</span>
      <div v-if="row.outside">
        <OutsideButton class="link" :owner="newEstateOwner(page.estate.id, page.estate.name)" :kind="row.outside" />
      </div>
    </div>
    <RouterLink v-if="row.waiting" :to="row.link" :aria-label="'查看：' + row.message">查看</RouterLink>
    <RouterLink v-else :to="row.link" :aria-label="'去补：' + row.message" @click="leadBack">去补</RouterLink>
  </AffairCard>
</template>

<style scoped>
.affair {
  display: flex;
  align-items: center;
  gap: 8px;
}
.affair > div {
  min-width: 0;
}
.affair .tag {
  margin: 0;
}
.affair small.late {
  color: var(--seal);
}
</style>
