<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import type { Pledge } from '../funds/purpose'
import { shortYuan } from '../funds/till'
import FileLinks from '../parts/FileLinks.vue'
import { groupByFloor } from '../parts/floors'
import LineIcon from '../parts/LineIcon.vue'
import OwnerPhones from '../registry/OwnerPhones.vue'
import RevealPurpose from '../registry/RevealPurpose.vue'
import { CODES, fullDay, yuan } from '../words'
import AnswerNote from './AnswerNote.vue'
import CompensationCell from './CompensationCell.vue'
import { billOf, describeAnswer, describePaper, hasReached, isAboutPayments, listRows } from './homes'
import type { Row } from './homes'
import MissingFloors from './MissingFloors.vue'
import RefundCell from './RefundCell.vue'
import { scanPaths, type Scans, type Signature } from './signatures'
import { isStanding, sumOf, type Page } from './terms'

// A stairwell's homes by floor. The columns follow the stage: answers, then signatures, then payments.
// A full table has the plan's other sums instead of the payments. The slot is for controls in the head.
const props = defineProps<{
  page: Page
  objections?: Schema['ObjectionBody'][]
  isFull?: boolean
  isCollecting?: boolean // it shows the payments at any stage
  chosen?: string // the home whose payment is being typed
  pledges?: Pledge[]
}>()
defineEmits<{ changed: []; refund: [pledge: Pledge] }>()
const rows = computed(() => listRows(props.page))
const showsPayments = computed(() => props.isCollecting || (!props.isFull && isAboutPayments(props.page)))
const isSigning = computed(() => hasReached(props.page, 'agreement'))
const showsAnswers = computed(() => props.isFull || (!isSigning.value && !showsPayments.value))
const isSettled = computed(() => rows.value.some((row) => row.part_fen !== undefined))
const showsFloors = computed(() => !showsPayments.value || rows.value.some((row) => row.floor === null))
const caption = computed((): string => {
  const hasAdvance = rows.value.some((row) => row.state?.back_fen) && !(showsPayments.value && isSettled.value)
  return '单位：元' + (hasAdvance ? ' · 应出里含先垫的补贴' : '')
})
const papers = computed(() => {
  const states = props.page.agreement.homes
  const heads: Partial<Record<Signature['kind'], string>> = {}
  if (isSigning.value || states.some((s) => s.agreement || s.consent || s.paper || s.lapsed)) heads.agreement = '签字'
  if (heads.agreement && states.some((s) => s.occupied)) heads.consent = '同意占用'
  return heads
})

/** The columns of sums beside the share. One that is empty for every home is left out. */
const sums = computed(() => {
  const columns: { head: string; fenOf: (row: Row) => number | undefined; isAmber?: boolean }[] = []
  if (showsPayments.value) {
    columns.push({ head: '折价', fenOf: (row) => row.in_kind_fen })
    columns.push({ head: '已退', fenOf: (row) => row.refunded_fen })
    columns.push({ head: isSettled.value ? '应补' : '还差', fenOf: (row) => row.open_fen, isAmber: true })
  } else if (props.isFull || isSigning.value) {
    if (props.isFull) columns.push({ head: '补贴到了退回', fenOf: (row) => row.state?.back_fen })
    columns.push({ head: '年运行费', fenOf: (row) => row.state?.yearly_fen })
  }
  const others = props.page.variants.items.filter((variant) => variant.id !== props.page.plan.id)
  for (const { title, shares } of props.isFull || props.page.way.stage === 'plan' ? others : []) {
    columns.push({ head: title, fenOf: (row) => billOf(shares.find((s) => s.property_id === row.property_id)) })
  }
  return columns.filter((column) => rows.value.some(column.fenOf))
})
const dueOf = (row: Row): number => (showsPayments.value ? row.asked_fen || row.due : row.bill)
const write = computed(() => (rows.value.some((row) => dueOf(row) % 100 || row.paid_fen % 100) ? yuan : shortYuan))
const total = (fenOf: (row: Row) => number | undefined): string => write.value(sumOf(rows.value.map(fenOf)))
/** A plan asks only the homes that pay. */
const isUnasked = (row: Row): boolean => !row.bill
const counts = computed(() =>
  Object.entries(CODES.lift_answer)
    .map(([code, words]) => ({
      code,
      words,
      n: rows.value.filter((row) => row.answer === code && !isUnasked(row)).length,
    }))
    .filter(({ code, n }) => n || code !== 'neutral')
    .map(({ words, n }) => `${words} ${n}`)
    .join(' · '),
)
/** A compensation takes the columns after the share, or a second line if the home needs them. */
function isOnlyCompensated(row: Row): boolean {
  const hasSaid = showsAnswers.value && !!row.intent
  const hasSums = !!dueOf(row) || !!row.received_fen || sums.value.some((column) => column.fenOf(row))
  return !!row.compensation && !row.state?.occupied && !hasSaid && !hasSums
}
const hasSecondLine = (row: Row): boolean => !!row.compensation && !isOnlyCompensated(row)
const countLines = (homes: Row[]): number => homes.length + homes.filter(hasSecondLine).length
const laterColumns = computed(
  () =>
    Number(showsAnswers.value) + Object.keys(papers.value).length + sums.value.length + (showsPayments.value ? 2 : 0),
)
function tagOf({ label }: Row): string {
  if (props.objections?.some((o) => isStanding(o) && o.label === label)) return '有异议'
  return props.page.concerns.some((c) => c.home === label) ? '有意见' : ''
}
const scansOf = ({ state }: Row, kind: Signature['kind']): string[] =>
  scanPaths(
    props.page.plan.id!,
    props.page.scans as Scans,
    state?.[kind] ?? (kind === 'agreement' ? state?.lapsed : undefined),
  )
</script>

<template>
  <section class="card flat" aria-label="各户">
    <h2>
      <LineIcon name="house" />各户
      <small>{{ caption }}</small>
      <span class="controls">
        <MissingFloors :homes="page.homes.filter((h) => h.floor === null && !h.accessory)" @stored="$emit('changed')" />
        <RevealPurpose v-if="!isFull" :home-ids="page.homes.map((h) => h.property_id)" />
        <slot />
      </span>
    </h2>
    <table :class="{ 'doors-first': !showsFloors }">
      <thead>
        <tr>
          <th v-if="showsFloors">楼层</th>
          <th>门牌</th>
          <th class="n">{{ showsPayments && isSettled ? '应承担' : '应出' }}</th>
          <th v-if="showsAnswers">愿不愿意出（不是表决）</th>
          <th v-for="head in papers" :key="head">{{ head }}</th>
          <th v-if="showsPayments" class="n">已交</th>
          <th v-for="({ head }, i) in sums" :key="i" class="n cut" :title="head">{{ head }}</th>
          <td v-if="showsPayments" />
        </tr>
      </thead>
      <tbody v-for="floor in groupByFloor(rows)" :key="floor.name">
        <template v-for="(row, n) in floor.homes" :key="row.property_id">
          <tr :class="{ chosen: row.property_id === chosen }">
            <th v-if="!n && showsFloors" :rowspan="countLines(floor.homes)" :class="{ amber: row.floor === null }">
              {{ floor.name }}
            </th>
            <td>
              <RouterLink :to="'/homes/' + row.property_id">{{ row.room }}</RouterLink>
              <span v-if="page.organiser?.confirmed && page.organiser.property_id === row.property_id" class="tag none">
                牵头人
              </span>
              <span v-if="tagOf(row)" class="tag wait">{{ tagOf(row) }}</span>
              <span v-if="row.said_paid_on" class="tag wait" :title="fullDay(row.said_paid_on)">说已交</span>
              <OwnerPhones v-if="!isFull" :home-id="row.property_id" />
            </td>
            <td v-if="dueOf(row)" class="n">{{ write(dueOf(row)) }}</td>
            <td v-else class="n soft">{{ row.state?.joins ? '不出资' : '不参加' }}</td>
            <td v-if="isOnlyCompensated(row)" :colspan="laterColumns">
              <CompensationCell :home="row" :page="page" @changed="$emit('changed')" />
            </td>
            <template v-else>
              <td v-if="showsAnswers" class="answer">
                <span :class="{ 'met-w': row.answer === 'willing', soft: row.answer === 'none' }">
                  {{ isUnasked(row) ? '不用回答' : CODES.lift_answer[row.answer] }}
                </span>
                <small class="soft">{{ describeAnswer(row) }}</small>
                <AnswerNote :row="row" :plan="page.plan" @stored="$emit('changed')" />
              </td>
              <td v-for="(_, kind) in papers" :key="kind">
                <template v-for="{ words, day } in row.state ? [describePaper(row.state, kind)] : []" :key="words">
                  <LineIcon v-if="words.startsWith('已签') && !showsPayments" class="met-w" name="check" />
                  <span :class="{ soft: words === '不用签', amber: words === '表示不签' }">{{ words }}</span>
                  <small v-if="day && (isFull || (!showsPayments && !showsAnswers))" class="soft">{{
                    fullDay(day)
                  }}</small>
                  <FileLinks v-if="!showsPayments" :paths="scansOf(row, kind)" words="扫描件" />
                </template>
              </td>
              <td v-if="showsPayments && row.asked_fen && !row.open_fen" class="n met-w">
                <LineIcon name="check" /> {{ write(row.received_fen) }}
              </td>
              <td v-else-if="showsPayments" class="n">
                {{ row.received_fen ? write(row.received_fen) : row.due ? '—' : '' }}
              </td>
              <td v-for="({ fenOf, isAmber }, i) in sums" :key="i" class="n" :class="{ amber: isAmber }">
                {{ fenOf(row) ? write(fenOf(row)!) : '' }}
              </td>
              <td v-if="showsPayments" class="n">
                <RefundCell :row="row" :pledges="pledges ?? []" @refund="$emit('refund', $event)" />
              </td>
            </template>
          </tr>
          <tr v-if="hasSecondLine(row)">
            <td class="n" colspan="2" />
            <td :colspan="laterColumns"><CompensationCell :home="row" :page="page" @changed="$emit('changed')" /></td>
          </tr>
        </template>
      </tbody>
      <tfoot>
        <tr>
          <th>合计</th>
          <td v-if="showsFloors">{{ rows.length }} 户</td>
          <td class="n">{{ total(dueOf) }}</td>
          <td v-if="showsAnswers" class="answer">{{ counts }}</td>
          <td v-for="(_, kind) in papers" :key="kind">
            {{ kind === 'agreement' ? `${page.agreement.signed}/${page.agreement.paying} 户` : '' }}
          </td>
          <td v-if="showsPayments" class="n">{{ total((row) => row.received_fen) }}</td>
          <td v-for="({ fenOf }, i) in sums" :key="i" class="n">{{ total(fenOf) }}</td>
          <td v-if="showsPayments" />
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
  height: 28px;
  padding: 0 0 0 14px;
}
tr > :first-child:not(td),
.doors-first tr > :first-child {
  padding-left: 20px;
}
tr > :last-child {
  padding-right: 20px;
}
th:not(.n) {
  text-align: left;
}
thead tr > * {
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
td > * + *,
td > .tag {
  margin-left: 6px;
}
td > :deep(.owner-phones) {
  min-width: 12em;
  margin: 0 0 4px;
}
.cut {
  max-width: 150px;
}
.answer {
  white-space: normal;
}
.answer > :deep(.link) {
  margin-left: 8px;
  font-size: 13px;
}
tr > .n + :not(.n) {
  padding-left: 28px;
}
.chosen {
  background: var(--brand-soft);
}
</style>
