<script setup lang="ts">
import { computed } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import BarLine from '../parts/BarLine.vue'
import BigFigure from '../parts/BigFigure.vue'
import ConsentMeter from '../parts/ConsentMeter.vue'
import LineIcon from '../parts/LineIcon.vue'
import { CODES, count, daysLeft, fullDayAndTime } from '../words'
import { unitOf } from './affairs'

// The turnout of a published vote that is not sealed. It shows no choices.
const props = defineProps<{ motion: Schema['StaffMotionBody'] }>()
const MOST_BUILDINGS = 3

const { data: turnout, failed } = useQuery(() =>
  want(api.GET('/api/v1/staff/motions/{id}/turnout', { params: { path: { id: props.motion.id } } })),
)
const buildings = computed(() =>
  (turnout.value?.buildings ?? []).flatMap(({ building, roll, participating }) =>
    participating ? [{ name: building || '不分楼栋', part: participating.heads, whole: roll.heads }] : [],
  ),
)
const shownBuildings = computed(() => {
  if (buildings.value.length <= MOST_BUILDINGS) return buildings.value
  return [...buildings.value].sort((a, b) => a.part * b.whole - b.part * a.whole).slice(0, MOST_BUILDINGS)
})

const term = computed((): [string, string] => {
  const { hold, status, opens_at: opensAt, closes_at: closesAt } = props.motion
  if (hold) return ['暂缓出结果', '待街道处理']
  if (status === 'scheduled') return ['尚未开始', fullDayAndTime(opensAt) + ' 开始']
  if (status === 'counting') return ['已截止', '计票中，办完才能出结果']
  const days = daysLeft(closesAt)
  return [days > 0 ? `还有 ${days} 天` : '今天截止', fullDayAndTime(closesAt) + ' 截止']
})
</script>

<template>
  <section v-if="motion.tally && motion.roll" class="card" aria-label="正在表决">
    <h2>
      <LineIcon name="vote" />
      <span class="cut" :title="motion.title">{{ motion.title }}</span>
      <span class="tag note">{{ CODES.motion_status[motion.status] }}</span>
      <RouterLink :to="'/motions/' + motion.id">看各户</RouterLink>
    </h2>
    <div class="figure">
      <BigFigure
        :value="motion.tally.participating.heads"
        :whole="motion.roll.heads"
        :unit="unitOf(motion.kind) + '已参与'"
        size="large"
      />
      <p class="n">
        <b>{{ term[0] }}</b>
        <small>{{ term[1] }}</small>
      </p>
    </div>
    <ConsentMeter
      :part="motion.tally.participating"
      :whole="motion.roll"
      :ratio="motion.rule.quorum"
      :threshold="motion.tally.quorum_threshold"
      :heads-only="motion.kind === 'willingness'"
    />
    <ul v-if="buildings.length > 1" class="buildings" aria-label="各楼栋参与">
      <li v-for="{ name, part, whole } in shownBuildings" :key="name">
        <p>
          <span class="cut">{{ name }}</span>
          <span class="n">{{ count(part) }}/{{ count(whole) }} 户</span>
        </p>
        <BarLine size="thin" :whole="whole" :parts="[{ value: part, look: 'half' }]" />
      </li>
    </ul>
    <p v-if="failed" class="hint">未能读取各楼栋的参与情况：{{ failed.message }}</p>
    <p class="hint">
      <template v-if="buildings.length > MOST_BUILDINGS">
        以上是 {{ buildings.length }} 栋中参与率最低的 {{ MOST_BUILDINGS }} 栋。<br />
      </template>
      <LineIcon name="lock" /> 封存前这里只显示参与情况，不显示选择。
    </p>
  </section>
</template>

<style scoped>
.card h2 {
  flex-wrap: nowrap;
}
h2 .tag {
  margin: 0;
}
h2 a {
  flex: none;
}
.figure {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
}
small {
  display: block;
  color: var(--ink-2);
  font-size: 13px;
}
.buildings {
  display: grid;
  grid-auto-columns: minmax(0, 1fr);
  grid-auto-flow: column;
  gap: 18px;
  margin: 6px 0 0;
  padding: 10px 0 0;
  border-top: 1px solid var(--line);
  list-style: none;
}
.buildings p {
  display: flex;
  justify-content: space-between;
  margin-bottom: 3px;
}
</style>
