<script setup lang="ts">
import { computed } from 'vue'
import { CODES, dayAndTime } from '../words'
import { sayOthers, sayPlace, sayRaised, summary } from './summary'

// The dangers at the head of 今日待办, those that nobody has accepted first.
const dangers = computed(() => summary.value?.dangers ?? [])
const others = computed(() => sayOthers(dangers.value.length))
</script>

<template>
  <div v-for="(c, i) in dangers" :key="c.id" class="now-do open-danger">
    <b>{{ CODES.danger[c.danger] }}</b>
    <span v-if="c.unaccepted" class="tag late">没人接手</span>
    <span class="facts" :title="c.gist">
      {{ sayPlace(c) }}，{{ sayRaised(c) }} 上报，须在 {{ dayAndTime(c.due_at) }} 前到场处理。
      <span class="soft">{{ c.gist }}</span>
    </span>
    <RouterLink v-if="others && i === dangers.length - 1" class="late" to="/complaints?list=danger">
      {{ others }} ›
    </RouterLink>
    <RouterLink class="button" :to="'/complaints/' + c.id">马上处理</RouterLink>
  </div>
</template>

<style scoped>
.open-danger + .open-danger {
  margin-top: -10px;
}
@media screen and (min-width: 961px) {
  .open-danger > * {
    flex: none;
  }
  .open-danger > .facts {
    flex: 1;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
}
@media (max-width: 960px) {
  .open-danger {
    flex-wrap: wrap;
    gap: 4px 14px;
  }
}
</style>
