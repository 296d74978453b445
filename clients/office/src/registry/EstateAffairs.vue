<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import MotionTable from '../motions/MotionTable.vue'
import { CODES, fullDay, yuan } from '../words'
import AffairCard from './AffairCard.vue'

// What goes on in an estate: its votes, lifts, money, notices and open cases.
type Page = Schema['StaffEstatePage']
type Row = { link: string; name: string; state: string; late?: boolean }
const props = defineProps<{ page: Page }>()

function liftRow(l: Page['lifts'][number]): Row {
  const planning = l.plans ? `${l.plans} 个方案` : '业主已发起，待编制方案'
  return {
    link: '/lifts/' + l.unit_id,
    name: l.unit,
    state: l.step ? '已完成：' + CODES.lift_step[l.step] : planning,
  }
}
const ledgerRow = (l: Page['money'][number]): Row => ({
  link: `/funds/${l.type}/${l.id}`,
  name: l.label,
  state: `到账 ${yuan(l.received_fen)} 元，结余 ${yuan(l.balance_fen)} 元`,
})
const collectionRow = (c: Page['collections'][number]): Row => ({
  link: '/funds/collections/' + c.id,
  name: c.title,
  state: `${CODES.collection_status[c.status]}，${c.homes_asked} 户中 ${c.homes_paid} 户交齐`,
})
const noticeRow = (n: Page['notices'][number]): Row => ({
  link: '/notices/' + n.id + (n.status === 'draft' ? '/draft' : ''),
  name: n.title,
  state: CODES.notice_status[n.status] + (n.published_at ? `，${fullDay(n.published_at)}` : ''),
})
const caseRow = (c: Page['cases'][number]): Row => ({
  link: `/complaints/${c.id}?list=all`,
  name: (c.danger && CODES.danger[c.danger]) || c.gist || c.category_label || c.number,
  state: `${CODES.complaint_status[c.status]}，${c.overdue ? '已超期' : fullDay(c.due_at) + '到期'}`,
  late: c.overdue || !!c.danger,
})

const cards = computed(() => {
  const { lifts, money, collections, notices, cases } = props.page
  const urgentFirst = cases.map(caseRow).sort((a, b) => Number(b.late) - Number(a.late))
  return [
    {
      title: '加装电梯',
      none: '暂无加装电梯的单元。',
      rows: lifts.map(liftRow),
    },
    {
      title: '资金',
      none: '尚未记账。',
      rows: [...money.map(ledgerRow), ...collections.map(collectionRow)],
    },
    {
      title: '公告公示',
      none: '暂无专门发给本小区的公告。',
      rows: notices.map(noticeRow),
    },
    { title: '未办结的投诉', none: '没有未办结的投诉。', rows: urgentFirst },
  ]
})
</script>

<template>
  <AffairCard v-slot="{ shown }" title="表决" none="暂无表决。" :rows="page.motions">
    <MotionTable :motions="shown" />
  </AffairCard>
  <div class="cols">
    <AffairCard v-for="card in cards" :key="card.title" v-slot="{ shown }" v-bind="card">
      <ul>
        <li v-for="row in shown" :key="row.link">
          <RouterLink class="cut" :to="row.link" :title="row.name">{{ row.name }}</RouterLink>
          <small :class="row.late ? 'late' : 'soft'">{{ row.state }}</small>
        </li>
      </ul>
    </AffairCard>
  </div>
</template>

<style scoped>
.cols {
  grid-template-columns: repeat(4, minmax(0, 1fr));
  align-items: stretch;
  margin-bottom: 16px;
}
ul {
  list-style: none;
  padding: 0;
  margin-bottom: 0;
}
li + li {
  margin-top: 6px;
}
li > * {
  display: block;
}
</style>
