<script setup lang="ts">
import { computed, ref } from 'vue'
import LineIcon from '../parts/LineIcon.vue'
import { fullDay } from '../words'
import { listDone, type Page } from './affairs'

// What was done in an estate: the latest in one line, which unfolds into the whole list.
const props = defineProps<{ page: Page }>()
const LATEST = 3
const rows = computed(() => listDone(props.page))
const isUnfolded = ref(false)
</script>

<template>
  <section v-if="rows.length" :class="{ card: isUnfolded }" aria-label="办过的事">
    <header>
      <h2><LineIcon name="clock" />办过的事</h2>
      <p class="cut">
        <template v-if="!isUnfolded">
          {{
            rows
              .slice(0, LATEST)
              .map(({ at, name }) => `${fullDay(at)} ${name}`)
              .join(' · ')
          }}
        </template>
      </p>
      <button class="link" :aria-expanded="isUnfolded" @click="isUnfolded = !isUnfolded">
        {{ isUnfolded ? '收起' : `全部 ${rows.length} 件` }}
      </button>
    </header>
    <ol v-if="isUnfolded" class="story">
      <li v-for="row in rows" :key="row.link + row.name">
        <time>{{ fullDay(row.at) }}</time>
        <div>
          <RouterLink :to="row.link">{{ row.name }}</RouterLink> <small>{{ row.state }}</small>
        </div>
      </li>
    </ol>
  </section>
</template>

<style scoped>
header {
  display: flex;
  align-items: center;
  gap: 8px;
  color: var(--ink-2);
}
header h2 {
  display: flex;
  flex: none;
  align-items: center;
  gap: 8px;
  font-size: 14px;
}
header h2 + p {
  flex: 1;
  margin: 0;
}
.story li {
  grid-template-columns: 110px minmax(0, 1fr);
}
</style>
