<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import BigFigure from '../parts/BigFigure.vue'
import type { IconName } from '../parts/icons'
import LineIcon from '../parts/LineIcon.vue'
import { count } from '../words'
import BoardCounts from './BoardCounts.vue'

// The figures above the board.
const props = defineProps<{ summary: Schema['ReportingBoardSummary'] }>()

type Tile = {
  icon: IconName
  name: string
  value: number
  unit: string
  notes: string[]
  isAlarm?: boolean
}

const tiles = computed((): Tile[] => {
  const s = props.summary
  const causes = Object.entries({
    有险情: s.in_danger,
    参与不足: s.at_risk,
    有超期: s.overdue,
    未通过: s.refused,
    结论存疑: s.doubted,
  })
  return [
    { icon: 'house', name: '总户数', value: s.homes, unit: '户', notes: ['已绑定手机', `${count(s.bound_homes)} 户`] },
    {
      icon: 'triangle-alert',
      name: '需要关注',
      value: s.attention,
      unit: '个小区',
      isAlarm: s.attention > 0,
      notes: causes.filter(([, n]) => n).map(([cause, n]) => `${n} 个${cause}`),
    },
  ]
})
</script>

<template>
  <div class="summary" role="group" aria-label="概况">
    <BoardCounts :summary="summary" />
    <div v-for="tile in tiles" :key="tile.name" class="card tile desk-only" :class="{ alarm: tile.isAlarm }">
      <span class="badge"><LineIcon :name="tile.icon" /></span>
      <p>
        {{ tile.name }}
        <br /><BigFigure :value="tile.value" :unit="tile.unit" />
      </p>
      <small>{{ tile.notes.join('\n') }}</small>
    </div>
  </div>
</template>

<style scoped>
.summary {
  display: flex;
  flex-wrap: wrap;
  gap: 14px;
  margin-bottom: 14px;
}
.summary > .tile {
  display: flex;
  flex: 1 1 270px;
  align-items: center;
  gap: 12px;
  margin: 0;
  padding: 12px 14px;
}
.badge {
  display: grid;
  flex: none;
  place-items: center;
  width: 46px;
  height: 46px;
  border-radius: 12px;
  background: var(--brand-soft);
  color: var(--brand);
  font-size: 21px;
}
small {
  margin-left: auto;
  color: var(--ink-2);
  font-size: 13px;
  line-height: 1.45;
  text-align: right;
  white-space: pre-line;
}
.summary > .alarm {
  border-color: #eec5bc;
  background: var(--seal-soft);
}
.alarm .badge {
  background: var(--seal);
  color: #fff;
}
.alarm small,
.alarm :deep(b) {
  color: var(--seal);
}
</style>
