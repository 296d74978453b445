<script setup lang="ts">
import { computed } from 'vue'
import LineIcon from '../parts/LineIcon.vue'
import { CODES } from '../words'
import { sayOthers, sayPlace, sayRaised, summary } from './summary'

// The open dangers, on every page. They stand below the menu's entries, so that a new one moves nothing on the page.
const shown = computed(() => {
  const { dangers = [], unaccepted = 0 } = summary.value ?? {}
  return dangers.slice(0, unaccepted > 1 ? 2 : 1)
})
const others = computed(() => sayOthers(shown.value.length))
</script>

<template>
  <div class="menu-dangers" aria-live="assertive">
    <RouterLink v-for="c in shown" :key="c.id" :class="{ unaccepted: c.unaccepted }" :to="'/complaints/' + c.id">
      <b><LineIcon name="triangle-alert" /> {{ CODES.danger[c.danger] }}</b>
      <span class="place">{{ sayPlace(c) }}</span>
      <span>{{ sayRaised(c) }} {{ c.unaccepted ? '没人接手' : '处理中' }}</span>
    </RouterLink>
    <RouterLink v-if="others" to="/complaints?list=danger">{{ others }} ›</RouterLink>
    <RouterLink v-if="summary?.survey_id" :to="`/surveys/${summary.survey_id}?do=read_results`">
      {{ summary.survey_dangers }} 条留言疑似危险 ›
    </RouterLink>
  </div>
</template>

<style scoped>
.menu-dangers {
  position: sticky;
  bottom: 0;
  flex: none;
  padding: 0 8px;
  background: var(--brand-deep);
}
.menu-dangers a {
  display: block;
  margin: 6px 0;
  padding: 5px 10px;
  border-radius: var(--radius);
  background: var(--seal-soft);
  color: var(--seal);
  font-size: 13px;
  line-height: 1.45;
}
.menu-dangers a.unaccepted {
  background: var(--seal);
  color: #fff;
}
.menu-dangers a:focus-visible {
  outline-color: #fff;
}
b {
  font-size: 15px;
}
span {
  display: block;
}
.place {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
@media (max-width: 960px) {
  .menu-dangers {
    position: static;
    flex-basis: 100%;
    order: 2;
    min-width: 0;
  }
  span {
    display: inline-block;
    max-width: 100%;
    margin-left: 8px;
    vertical-align: bottom;
  }
}
</style>
