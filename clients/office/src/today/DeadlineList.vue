<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { linkToTicked, may } from '../board/board'
import LineIcon from '../parts/LineIcon.vue'
import { CODES, daysLeft, fullDay, timeOf, weekday } from '../words'

type Deadline = Schema['ReportingDeadline']
const props = defineProps<{ deadlines: Deadline[] }>()

const soon = (d: Deadline) => daysLeft(d.at) <= 1

const POLL_EVENTS: Record<string, string> = { opens: '开始', closes: '截止', count_ends: '都办完的自动出结果' }
const eventWords = (d: Deadline): string | undefined => (d.board_estate_id && POLL_EVENTS[d.event]) || CODES.deadline[d.event]

const GROUPS: Record<string, string> = { motion: '意愿征询', survey: '满意度调查', notice: '结果公示' }

/** The estates whose polls, surveys or posted results share a date are one row, and so are a day's cases. */
const rows = computed((): Deadline[] => {
  const groups = new Map<string, Deadline[]>()
  for (const d of props.deadlines) {
    const subject = d.board_estate_id ? '' : d.id + d.title
    const key = d.type === 'complaint' ? fullDay(d.at) : [d.type, d.event, d.at, subject].join(' ')
    groups.set(key, [...(groups.get(key) ?? []), d])
  }
  return [...groups.values()].map((group) => {
    const first = group[0]!
    const areCases = first.type === 'complaint' && group.length > 1
    if (areCases) return { ...first, title: `${group.length} 件投诉`, link: '/complaints?list=open' }
    const estateIds = [...new Set(group.flatMap((d) => d.board_estate_id ?? []))]
    if (estateIds.length < 2) return first
    const link = may('overview.read') ? linkToTicked(estateIds) : `/${first.type}s`
    return { ...first, title: `${first.estate}等 ${estateIds.length} 个小区的${GROUPS[first.type]}`, link }
  })
})
</script>

<template>
  <section class="card">
    <h2><LineIcon name="clock" />近期期限 <small>七天内</small></h2>
    <p v-if="!deadlines.length" class="soft">七天内没有到期事项。</p>
    <ul class="story">
      <li v-for="(d, i) in rows" :key="i">
        <time :class="{ soon: soon(d) }">{{ fullDay(d.at) }}<br />{{ ['今天', '明天'][daysLeft(d.at)] }} {{ weekday(d.at) }}</time>
        <span>
          <RouterLink :to="d.link">{{ d.title }}</RouterLink>
          <small>{{ d.event === 'closes' ? timeOf(d.at) + ' ' : '' }}{{ eventWords(d) }}</small>
        </span>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.story li { grid-template-columns: 108px 1fr; }
.story a { color: inherit; }
</style>
