<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schema } from '../api/client'
import { CODES, count, votersArea } from '../words'
import { describeAmount } from './calls'
import ReachVoters from './ReachVoters.vue'

// Before publishing: the roll by the easiest way to each voter, against the quorum.
const props = defineProps<{ id: string; reach: Schema['ReachSummary'] }>()
const listed = ref<Schema['ReachChannelCount']['channel']>()

const verdict = computed(() => {
  const [wechat, telephone, door] = props.reach.channels.map((c) => describeAmount(c.missing_heads, c.missing_area_m2))
  if (door) return { late: true, text: `能联系到的全部参加，仍差 ${door}。请补充电话，或安排邮寄。` }
  if (telephone) return { text: `微信和电话能联系到的全部参加，仍差 ${telephone}，需要上门。` }
  return { text: `${wechat ? '微信和电话' : '微信'}能联系到的全部参加，即可达到。` }
})
</script>

<template>
  <section class="card" aria-label="能联系到多少业主">
    <h2>能联系到多少业主</h2>
    <table class="t">
      <thead>
        <tr>
          <th>方式</th>
          <th class="n">户数</th>
          <th class="n">面积（㎡）</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in reach.channels" :key="row.channel">
          <td>
            <button type="button" class="link" :disabled="!row.heads" @click="listed = row.channel">
              {{ CODES.reach_channel[row.channel] }}
            </button>
          </td>
          <td class="n">{{ count(row.heads) }}</td>
          <td class="n">{{ votersArea(row) }}</td>
        </tr>
      </tbody>
    </table>
    <p class="quorum">
      至少须 {{ describeAmount(reach.quorum_heads, reach.quorum_area_m2) }}参与。
      <span :class="{ late: verdict.late }">{{ verdict.text }}</span>
    </p>
    <p v-if="reach.occupancy_unknown" class="hint">
      只能上门的有 {{ count(reach.occupancy_unknown) }} 户未登记居住情况，业主可能不住在这里。
    </p>
    <p v-if="reach.with_address" class="hint">
      联系不上的有 {{ count(reach.with_address) }} 户留有通讯地址，可以邮寄。
    </p>
    <ReachVoters v-if="listed" :id="id" :channel="listed" @close="listed = undefined" />
  </section>
</template>

<style scoped>
table.t th,
table.t td {
  padding: 5px 4px;
}
.quorum {
  margin-top: 10px;
}
</style>
