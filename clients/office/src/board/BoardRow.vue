<script setup lang="ts">
import { computed } from 'vue'
import { listBeside } from '../funds/takings'
import { sayBase } from '../surveys/estateRate'
import { beginErrand, newEstateOwner, newLiftOwner, type WayOwner } from '../way/errand'
import { indexOfStage, type Stages } from '../way/stages'
import { CODES, count, day, daysLeft, fullDay } from '../words'
import { percentOf, shortYuan, type BoardItem } from './board'
import BoardConsent from './BoardConsent.vue'
import FigureLink from './FigureLink.vue'

// An estate or a lift on the board: a row of the table, and on a phone a card.
const props = defineProps<{ row: BoardItem; stages: Stages; namesStreet: boolean }>()

const owner = computed((): WayOwner => {
  const { lift_plan_id: planId, unit_id: unitId, estate_id: estateId, name } = props.row
  return planId ? newLiftOwner(planId, unitId!, name) : newEstateOwner(estateId, name)
})
const isLift = computed((): boolean => !!props.row.lift_plan_id)
const now = computed((): number => indexOfStage(props.stages, props.row.stage))
const place = computed((): string =>
  [props.namesStreet && props.row.street, props.row.community, props.row.zone].filter(Boolean).join(' · '),
)

const SURVEY_STATES: Record<string, string> = { scheduled: '未开始', open: '进行中', closed: '已截止' }

const dueWords = computed((): string =>
  ['count_and_seal', 'count_answers'].includes(props.row.next?.code ?? '') ? '前办理' : '截止',
)

const money = computed(() => (isLift.value ? props.row.lift_money : props.row.money))
/** Some homes have paid more than is asked of them, so a fraction would hide that others owe. */
const looksComplete = computed(() => !!money.value?.open_fen && money.value.received_fen >= money.value.asked_fen)

const isRatedBySurvey = computed((): boolean => {
  const { satisfaction, survey } = props.row
  return !!satisfaction?.valid && satisfaction.survey_id === survey?.survey_id
})

const rateLink = computed((): { to: string; right: string } => {
  const id = props.row.satisfaction?.survey_id
  return id ? { to: '/surveys/' + id, right: 'surveys.read' } : { to: owner.value.home, right: 'registry.read' }
})

const stageName = computed((): string => {
  const { stage_name: name, works_done_bp: built } = props.row
  return name + (built ? ' ' + percentOf(built) : '')
})

const stageAge = computed((): string => {
  const { stage, since } = props.row
  if (!since) return ''
  if (!props.stages.along.includes(stage)) return fullDay(since)
  return daysLeft(since) < 0 ? `已 ${-daysLeft(since)} 天` : `${day(since)}起`
})
</script>

<template>
  <tr>
    <slot />
    <td class="name">
      <FigureLink class="title" :to="owner.home" :right="isLift ? 'lifts.read' : 'registry.read'">{{
        row.name
      }}</FigureLink>
      <FigureLink
        v-if="row.danger_cases"
        class="tag late"
        :to="`/complaints?estate_id=${row.estate_id}&list=danger`"
        right="complaints.read"
      >
        {{ row.danger_cases }} 件险情
      </FigureLink>
      <FigureLink
        v-if="row.overdue_cases"
        class="tag late"
        :to="`/complaints?estate_id=${row.estate_id}&list=overdue`"
        right="complaints.read"
      >
        {{ row.overdue_cases }} 件投诉超期
      </FigureLink>
      <FigureLink v-if="row.late_problems" class="tag late" :to="'/estates/' + row.estate_id" right="projects.read">
        {{ row.late_problems }} 个问题整改超期
      </FigureLink>
      <FigureLink
        v-for="id in row.overdue_collection_ids"
        :key="id"
        class="tag late"
        :to="'/funds/collections/' + id"
        right="funds.read"
      >
        交款已过期限
      </FigureLink>
      <FigureLink v-if="row.paid_without_works" class="tag wait" :to="owner.home" right="lifts.read">
        已付款，未登记开工
      </FigureLink>
      <span v-if="row.refusal" class="tag late">{{ row.refusal }}</span>
      <FigureLink
        v-if="row.doubted_motion_id"
        class="tag late"
        :to="'/motions/' + row.doubted_motion_id"
        right="tally.read"
      >
        改录或被否认的票足以改变结论
      </FigureLink>
      <FigureLink v-if="row.waiting_offers" class="tag wait" :to="owner.home" right="funds.read">
        {{ row.waiting_offers }} 条出资出力待确认
      </FigureLink>
      <FigureLink
        v-if="row.poll?.waiting_answers"
        class="tag wait"
        :to="'/waiting-answers?motion=' + row.poll.motion_id"
        right="bindings.decide"
      >
        {{ row.poll.waiting_answers }} 份手机作答待核对
      </FigureLink>
      <small>
        <template v-if="place">{{ place }} · </template>{{ isLift ? '' : '房屋 ' }}{{ count(row.homes) }} 户
        <FigureLink v-if="row.incomplete" :to="`/homes?estate=${row.estate_id}&incomplete=any`" right="registry.read">
          待补 {{ count(row.incomplete) }}
        </FigureLink>
      </small>
      <span v-if="!row.community && !isLift" class="tag wait">未划入社区，社区账号看不到</span>
    </td>
    <td class="stage">
      <b>{{ stageName }}</b> <small>{{ stageAge }}</small>
      <span class="marks" aria-hidden="true">
        <i v-for="(stage, i) in stages.along" :key="stage" :class="{ passed: i < now, present: i === now }" />
      </span>
    </td>
    <td class="consent">
      <BoardConsent v-if="row.bar" :bar="row.bar" :buildings="row.building_bars" :home="owner.home" />
      <small v-else>{{ isLift || row.consent_group === 'not_asked' ? '尚未征询' : '无征询记录' }}</small>
    </td>
    <td class="paid" :class="{ nothing: !money }">
      <template v-if="money">
        <FigureLink :to="owner.home" right="funds.read">
          <small>已收</small> <b>{{ shortYuan(money.received_fen) }}</b>
          <small>{{ looksComplete ? ' 元' : ` / ${shortYuan(money.asked_fen)} 元` }}</small>
        </FigureLink>
        <small v-if="money.open_fen" :class="row.overdue_collection_ids ? 'overdue' : 'owed'">
          还差 {{ shortYuan(money.open_fen) }}
        </small>
        <small v-else>已收齐</small>
        <small v-for="words in listBeside(money)" :key="words" class="beside">{{ words }}</small>
      </template>
      <small v-else>—</small>
    </td>
    <td v-if="!isLift" class="rate" :class="{ nothing: !row.satisfaction && !row.survey }">
      <template v-if="row.satisfaction?.valid">
        <span class="on-card">满意率 </span>
        <b :title="row.satisfaction.formula">{{ row.satisfaction.satisfied_percent }}%</b>
        <small>
          <FigureLink :to="rateLink.to" :right="rateLink.right">{{ sayBase(row.satisfaction) }}</FigureLink>
        </small>
        <small v-if="row.satisfaction.source_note">{{ row.satisfaction.source_note }}</small>
      </template>
      <small v-else-if="row.satisfaction">{{ row.satisfaction.lack }}</small>
      <small v-else-if="!row.survey">—</small>
      <small v-if="row.survey && !isRatedBySurvey">
        <FigureLink :to="'/surveys/' + row.survey.survey_id" right="surveys.read">
          调查{{ row.survey.counting ? '待出结果' : SURVEY_STATES[row.survey.status] }}
        </FigureLink>
      </small>
    </td>
    <td class="next" :class="{ nothing: !row.next }">
      <template v-if="row.next">
        <RouterLink v-if="row.next.link" :to="row.next.link" @click="beginErrand(owner, row.next)">{{
          row.next.title
        }}</RouterLink>
        <span v-else>{{ row.next.title }}</span>
        <small>
          {{ row.next.departments?.join('、') ?? CODES.role[row.next.role] }}
          <template v-if="row.next.due_on">· {{ day(row.next.due_on) }}{{ dueWords }}</template>
          <span v-if="row.next.overdue" class="late">，已超期</span>
        </small>
      </template>
      <small v-else>—</small>
    </td>
  </tr>
</template>

<style scoped>
.t tr > td {
  height: 72px;
  vertical-align: middle;
  line-height: 24px;
}
.t b,
.title,
.next > :first-child:not(small) {
  font-size: 15px;
  font-weight: 600;
}
.title {
  margin-right: 6px;
  color: var(--ink);
}
small {
  color: var(--ink-2);
  font-size: 13px;
}
td:not(.stage) > small {
  display: block;
}
.stage small {
  display: inline-block;
}
.name small a {
  white-space: nowrap;
  text-decoration: underline;
}
.marks {
  display: flex;
  gap: 3px;
  margin: 9px 0 10px;
}
.marks i {
  width: 11px;
  height: 5px;
  border-radius: 2px;
  background: #e0e6e7;
}
.marks .passed {
  background: #80b2ac;
}
.marks .present {
  background: var(--brand-deep);
}
.tag {
  display: inline-block;
  margin: 0 4px 0 0;
  line-height: 1.5;
}
.stage {
  width: 13%;
}
.consent {
  width: 28%;
}
.paid {
  width: 16%;
  white-space: nowrap;
}
.paid b {
  color: var(--ink);
}
.beside {
  white-space: normal;
}
.owed {
  color: var(--wait);
}
.overdue {
  color: var(--seal);
}
.rate {
  width: 9%;
}
.next {
  width: 16%;
}
.next > a::after {
  content: '';
  display: inline-block;
  width: 6px;
  height: 6px;
  margin: 0 0 2px 4px;
  border: solid;
  border-width: 1.5px 1.5px 0 0;
  transform: rotate(45deg);
}
.on-card {
  display: none;
}
@media screen and (max-width: 600px) {
  tr {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    column-gap: 10px;
    margin-bottom: 12px;
    padding: 14px 16px;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: #fff;
    font-size: 16px;
  }
  .t tr > td {
    grid-column: 1 / -1;
    min-width: 0;
    max-width: none;
    width: auto;
    height: auto;
    padding: 0;
    border: 0;
    overflow-wrap: anywhere;
  }
  .t tr > .name {
    grid-column: 1;
  }
  .t tr > .stage {
    grid-column: 2;
    text-align: right;
  }
  .t tr > .nothing {
    display: none;
  }
  .marks {
    justify-content: end;
  }

  td:not(.name) > a {
    display: inline-block;
    margin-right: 10px;
    padding: 6px 0 2px;
  }
  .on-card,
  .t .paid > small,
  .t .rate > small,
  .t .next > small {
    display: inline;
  }
  .t .paid > .beside {
    display: block;
  }
  td:not(.name, .stage) > span {
    margin-right: 10px;
  }
}
</style>
