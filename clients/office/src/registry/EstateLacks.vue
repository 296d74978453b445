<script setup lang="ts">
import OutsideButton from '../outside/OutsideButton.vue'
import { beginErrand, newEstateOwner } from '../way/errand'
import type { Page } from './affairs'

// 还缺: what an estate's earlier stages lack, side by side.
const props = defineProps<{ page: Page }>()
const owner = newEstateOwner(props.page.estate.id, props.page.estate.name)

function leadBack(): void {
  if (props.page.way.next) beginErrand(owner, props.page.way.next)
}
</script>

<template>
  <section v-if="page.way.lacking.length" class="lacks" aria-label="还缺">
    <b>还缺</b>
    <div v-for="(lack, i) in page.way.lacking" :key="i">
      {{ lack.message }}<span v-if="lack.optional" class="soft">（选填）</span>
      <RouterLink v-if="lack.waiting" :to="lack.link" :aria-label="'查看：' + lack.message">查看</RouterLink>
      <RouterLink v-else :to="lack.link" :aria-label="'去补：' + lack.message" @click="leadBack">去补</RouterLink>
      <OutsideButton v-if="lack.outside" class="link" :owner="owner" :kind="lack.outside" />
    </div>
  </section>
</template>

<style scoped>
.lacks {
  display: flex;
  flex-wrap: wrap;
  gap: 2px 20px;
}
a {
  margin: 0 6px;
  text-decoration: underline;
}
</style>
