<script setup lang="ts">
import { computed, ref } from 'vue'
import LineIcon from '../parts/LineIcon.vue'
import { listRunning, type Page } from './affairs'

// What runs beside an estate's next step. The first rows are shown, and the others unfold in place.
const props = defineProps<{ page: Page }>()
const FIRST = 2
const rows = computed(() => listRunning(props.page))
const isUnfolded = ref(false)
</script>

<template>
  <section v-if="rows.length" class="card" aria-label="同时在办">
    <h2>
      <LineIcon name="layers" />同时在办
      <button v-if="rows.length > FIRST" class="link" :aria-expanded="isUnfolded" @click="isUnfolded = !isUnfolded">
        {{ isUnfolded ? '收起' : `展开另外 ${rows.length - FIRST} 项` }}
      </button>
    </h2>
    <ul class="lines">
      <li v-for="(row, i) in isUnfolded ? rows : rows.slice(0, FIRST)" :key="i">
        <span class="tag" :class="row.late ? 'late' : 'wait'">{{ row.tag }}</span>
        <div>
          <RouterLink :to="row.link">{{ row.name }}</RouterLink>
          <small :class="{ late: row.late }">{{ row.state }}</small>
        </div>
      </li>
    </ul>
  </section>
</template>

<style scoped>
h2 button {
  margin-left: auto;
  font-size: 13px;
  font-weight: 400;
}
.lines > li > .tag {
  flex: none;
  margin: 0;
}
li > div {
  flex: 1;
  min-width: 0;
}
.lines small.late {
  color: var(--seal);
}
</style>
