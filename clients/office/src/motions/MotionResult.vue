<script setup lang="ts">
import type { Schema } from '../api/client'
import { reword } from '../polls/poll'
import { ACCEPTED } from '../waiting/answers'
import { count, votersArea } from '../words'
import ResultFiles from './ResultFiles.vue'
import ResultVerdict from './ResultVerdict.vue'
import type { Count, Tally } from './tally'

const props = defineProps<{ motion: Schema['StaffMotionBody']; tally: Tally }>()

const CHANNELS = { online: '手机', paper: reword(props.motion, props.motion.paper_check === 'double' ? '纸质票，两人核对' : '纸质票'), proxy: '代理人' }
if (props.tally.phone_answers?.counted) CHANNELS.paper += `和“${ACCEPTED}”`
const heads = (c: Count | null) => (c ? count(c.heads) : '')
</script>

<template>
  <div class="cols">
    <div class="stack">
      <section class="card"><ResultVerdict :tally="tally" :heads-only="motion.kind === 'willingness'" /></section>
      <section class="card">
        <h2>{{ motion.kind === 'willingness' ? '回答' : '表决票' }}来源</h2>
        <table class="t tight">
          <thead><tr><td /><th class="n">同意</th><th class="n">不同意</th><th class="n">弃权</th><th class="n">无效</th><th class="n">参与面积（㎡）</th></tr></thead>
          <tbody>
            <tr v-for="c in tally.by_channel" :key="c.channel">
              <td>{{ CHANNELS[c.channel] }}</td>
              <td v-if="c.withheld" class="n soft" colspan="4">{{ heads(c.participating) }} 户参与，不显示选择</td>
              <template v-else>
                <td class="n">{{ heads(c.agree) }}</td><td class="n">{{ heads(c.oppose) }}</td>
                <td class="n">{{ heads(c.abstain) }}</td><td class="n">{{ heads(c.invalid) }}</td>
              </template>
              <td class="n">{{ c.participating && votersArea(c.participating) }}</td>
            </tr>
            <tr class="sum">
              <td>合计</td><td class="n">{{ heads(tally.agree) }}</td><td class="n">{{ heads(tally.oppose) }}</td><td class="n">{{ heads(tally.abstain) }}</td>
              <td class="n">{{ heads(tally.invalid) }}</td><td class="n">{{ votersArea(tally.participating) }}</td>
            </tr>
          </tbody>
        </table>
        <p v-if="tally.by_channel?.some((c) => c.withheld)" class="hint">参与不足 5 户的，以及会使其选择可以推算出来的，只计入合计。</p>
      </section>
    </div>
    <div class="stack"><ResultFiles :motion="motion" /></div>
  </div>
</template>

<style scoped>
.cols { grid-template-columns: 1.7fr 1fr; }
</style>
