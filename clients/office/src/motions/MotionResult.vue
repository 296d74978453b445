<script setup lang="ts">
import type { Schema } from '../api/client'
import { reword } from '../polls/poll'
import { ACCEPTED } from '../waiting/answers'
import { count, votersArea } from '../words'
import { hasQuestions } from '../assemblies/questions'
import ResultVerdict from './ResultVerdict.vue'
import type { Count, Tally } from './tally'

const props = defineProps<{ motion: Schema['StaffMotionBody']; tally: Tally }>()

const headsOnly = props.motion.kind === 'willingness'
const CHANNELS = { online: '手机', paper: reword(props.motion, props.motion.paper_check === 'double' ? '纸质票，两人核对' : '纸质票'), proxy: '代理人' }
if (props.tally.phone_answers?.counted) CHANNELS.paper += `和“${ACCEPTED}”`
const heads = (c: Count | null) => (c ? count(c.heads) : '')
</script>

<template>
  <div class="cols">
    <div v-if="!hasQuestions(motion)" class="stack">
      <section class="card"><ResultVerdict :tally="tally" :heads-only="headsOnly" /></section>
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
    <section class="card check">
      <h2>结果核验方式</h2>
      <p><b>{{ headsOnly ? '居民' : '业主' }}本人</b>：在手机上打开这次{{ headsOnly ? '征询' : '表决' }}，凭回执找到自己的一票{{ headsOnly ? '' : '和计票面积' }}。</p>
      <p><b>任何人</b>：对照公告上的名册指纹，开头是 <b>{{ motion.roll?.sm3?.slice(0, 8) }}</b>。名册有任何改动，指纹即不同。</p>
      <p><b>复核单位</b>：用核验材料重新计票，数字应当完全一致。核验材料可能认出住户的选择，由街道在“更多”里下载存档。</p>
      <p v-if="headsOnly" class="hint">本次征询用于了解居民的改造意愿，不是业主共同决定，不替代依法应当进行的表决。</p>
      <p v-else class="hint">业主认为决定侵害自己权益的，可在知道之日起一年内请求法院撤销。</p>
    </section>
  </div>
</template>

<style scoped>
.cols { grid-template-columns: 1.7fr 1fr; }
.check p { margin-top: 8px; }
</style>
