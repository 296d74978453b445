<script setup lang="ts">
import { computed } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import BarLine from '../parts/BarLine.vue'
import LoadState from '../parts/LoadState.vue'
import { count } from '../words'
import { rateWords } from './ratios'
import type { Tally } from './tally'

// A vote's turnout by building. It is loaded again with each new tally.
const props = defineProps<{ tally: Tally }>()

const {
  data: turnout,
  failed,
  refresh,
} = useQuery(() =>
  want(api.GET('/api/v1/staff/motions/{id}/turnout', { params: { path: { id: props.tally.motion_id } } })),
)
const countsArea = computed(() => !!turnout.value?.quorum.area_m2)
</script>

<template>
  <LoadState :data="turnout" :failed="failed" thing="参与情况" @again="refresh">
    <section v-if="turnout && turnout.buildings.length > 1" class="card">
      <h2>各楼栋参与</h2>
      <table class="t tight" aria-label="各楼栋参与">
        <thead>
          <tr>
            <th>楼栋</th>
            <td class="desk-only" />
            <th class="n">参与 / 名册（户）</th>
            <th class="n">人数</th>
            <th v-if="countsArea" class="n">面积</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="{ building, roll, participating, rate } in turnout.buildings" :key="building">
            <td>{{ building || '不分楼栋' }}</td>
            <td class="gb desk-only">
              <BarLine v-if="participating" :whole="roll.heads" :parts="[{ value: participating.heads }]" />
            </td>
            <template v-if="participating">
              <td class="n">{{ count(participating.heads) }} / {{ count(roll.heads) }}</td>
              <td class="n">{{ rateWords(rate?.heads_bp) }}</td>
              <td v-if="countsArea" class="n">{{ rateWords(rate?.area_bp) }}</td>
            </template>
            <td v-else class="n soft" :colspan="countsArea ? 3 : 2">不单列</td>
          </tr>
        </tbody>
      </table>
      <p v-if="countsArea" class="hint">在几栋都有房屋的业主，计在其中第一栋。</p>
      <p v-if="turnout.buildings.some((b) => !b.participating)" class="hint">
        参与不足 5 户的楼栋，以及可据以推算它的楼栋，不单列。
      </p>
    </section>
  </LoadState>
</template>

<style scoped>
.t td:first-child {
  min-width: 4em;
}
</style>
