<script setup lang="ts">
import type { Schema } from '../api/client'
import LineIcon from '../parts/LineIcon.vue'
import { CODES, daysLeft, fullDay, timeOf, weekday } from '../words'

type Deadline = Schema['ReportingDeadline']
defineProps<{ deadlines: Deadline[] }>()

const PAGES: Record<Deadline['type'], (id: string) => string> = {
  motion: (id) => '/motions/' + id, notice: (id) => '/notices/' + id, survey: (id) => '/surveys/' + id, project: (id) => '/projects/' + id, meeting: () => '/meetings',
  committee: (id) => `/estates/${id}/committee`,
}
const soon = (d: Deadline) => daysLeft(d.at) <= 1
</script>

<template>
  <section class="card">
    <h2><LineIcon name="clock" />近期期限 <small>七天内</small></h2>
    <p v-if="!deadlines.length" class="soft">七天内没有到期事项。</p>
    <ul class="story">
      <li v-for="d in deadlines" :key="d.id + d.event">
        <time :class="{ soon: soon(d) }">{{ fullDay(d.at) }}<br />{{ ['今天', '明天'][daysLeft(d.at)] }} {{ weekday(d.at) }}</time>
        <span>
          <RouterLink :to="PAGES[d.type](d.id)">{{ d.title }}</RouterLink>
          <small>{{ d.event === 'closes' ? timeOf(d.at) + ' ' : '' }}{{ CODES.deadline[d.event] }}</small>
        </span>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.story li { grid-template-columns: 108px 1fr; }
.story a { color: inherit; }
</style>
