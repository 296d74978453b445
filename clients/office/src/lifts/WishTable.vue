<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { shortYuan } from '../funds/till'
import { groupByFloor } from '../parts/floors'
import LineIcon from '../parts/LineIcon.vue'
import OwnerPhones from '../registry/OwnerPhones.vue'
import RevealPurpose from '../registry/RevealPurpose.vue'
import { CODES, fullDay } from '../words'
import MissingFloors from './MissingFloors.vue'
import WishNote from './WishNote.vue'

// A stairwell's homes by floor, with whether each wants a lift.
const props = defineProps<{ wishes: Schema['StaffOfficeIntentsBody'] }>()
defineEmits<{ changed: [] }>()
const homes = computed(() => props.wishes.doors.filter((home) => !home.accessory))
const counts = computed((): string => {
  const { counts, homes, answers } = props.wishes
  const stances = Object.entries(CODES.stance).map(([code, words]) => `${words} ${counts.stance[code] ?? 0}`)
  return [...stances, `没回答 ${homes - answers}`].join(' · ')
})

function describeWish({ intent, intent_noted_staff: clerk }: Schema['StaffLiftHomeBody']): string {
  if (!intent) return ''
  const parts = [
    clerk && `${clerk.name}于${fullDay(intent.at)}代记`,
    intent.will_pay === 'no' && '不愿意出钱',
    intent.max_fen !== null && `最多出 ${shortYuan(intent.max_fen)} 元`,
    intent.concerns.length && '担心' + intent.concerns.map((concern) => CODES.lift_concern[concern]).join('、'),
  ]
  return parts.filter(Boolean).join('，')
}
</script>

<template>
  <section class="card flat" aria-label="各户">
    <h2>
      <LineIcon name="house" />各户
      <span class="controls">
        <MissingFloors :homes="homes.filter((home) => home.floor === null)" @stored="$emit('changed')" />
        <RevealPurpose :home-ids="homes.map((home) => home.property_id)" />
      </span>
    </h2>
    <table>
      <thead>
        <tr>
          <th>楼层</th>
          <th>门牌</th>
          <th>想不想装（不是表决）</th>
          <th>当面答复的</th>
        </tr>
      </thead>
      <tbody v-for="floor in groupByFloor(homes)" :key="floor.name">
        <tr v-for="(home, n) in floor.homes" :key="home.property_id">
          <th v-if="!n" :rowspan="floor.homes.length" :class="{ amber: home.floor === null }">{{ floor.name }}</th>
          <td>
            <RouterLink :to="'/homes/' + home.property_id">{{ home.room }}</RouterLink>
            <OwnerPhones :home-id="home.property_id" />
          </td>
          <td class="answer">
            <span v-if="home.intent" :class="{ 'met-w': home.intent.stance === 'want' }">
              {{ CODES.stance[home.intent.stance] }}
            </span>
            <span v-else class="soft">没回答</span>
            <small class="soft">{{ describeWish(home) }}</small>
          </td>
          <td class="notes"><WishNote :unit="wishes.unit_id" :home="home" @stored="$emit('changed')" /></td>
        </tr>
      </tbody>
      <tfoot>
        <tr>
          <th>合计</th>
          <td>{{ homes.length }} 户</td>
          <td colspan="2" class="answer">{{ counts }}</td>
        </tr>
      </tfoot>
    </table>
  </section>
</template>

<style scoped>
.card.flat {
  overflow-x: auto;
}
.card.flat > h2 {
  align-items: center;
  min-height: 44px;
  padding: 4px 20px;
}
.controls {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px;
  margin-left: auto;
  font-size: 14px;
  font-weight: 400;
}
.controls > :deep(button) {
  padding: 3px 12px;
  font-size: 14px;
}
.card h2 + table {
  width: 100%;
  margin-top: 0;
  border-collapse: collapse;
  white-space: nowrap;
}
tr > * {
  height: 30px;
  padding: 0 0 0 20px;
  text-align: left;
}
thead th {
  background: var(--ground);
  color: var(--ink-2);
  font-size: 13px;
  font-weight: 400;
}
tbody + tbody {
  border-top: 1px solid var(--line);
}
tfoot {
  border-top: 1px solid var(--ink-3);
  font-weight: 600;
}
td > :deep(.owner-phones) {
  min-width: 12em;
  margin: 0 0 4px;
}
.answer,
.notes {
  white-space: normal;
}
.answer > small {
  margin-left: 6px;
}
.notes > :deep(.link) {
  margin-right: 16px;
  font-size: 13px;
}
</style>
