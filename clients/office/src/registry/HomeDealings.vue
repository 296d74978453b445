<script setup lang="ts">
import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { formatPledged, formatReceived, nameStatus } from '../funds/offers'
import { linkToLedger } from '../funds/purpose'
import { listBeside } from '../funds/takings'
import RevealDialog from '../parts/RevealDialog.vue'
import { CODES, day } from '../words'
import HomeBindings from './HomeBindings.vue'

// Who of a home is bound, whether its votes count, its cases and its money.
const props = defineProps<{ page: Schema['StaffHomePage'] }>()

function voteWords(m: Schema['StaffHomeMotion']): string {
  if (m.conflict) return '纸上和手机上的不同，待业主确认'
  if (m.unconfirmed) return '已录入，尚未计入'
  return { none: '尚未投票', online: '手机投票，已计入', paper: '纸质，已计入', proxy: '代理人投票，已计入' }[m.participation]
}

// Who reported something without leaving a contact is not to be found by their door.
const revealing = ref(false)
async function reveal(reason: string) {
  const cases = await want(api.POST('/api/v1/staff/properties/{id}/complaints/reveal', { params: { path: { id: props.page.home.id } }, body: { reason } }))
  return cases.items.map((c) => [c.number, c.gist || (c.category_label ?? ''), day(c.filed_at)])
}
</script>

<template>
  <div class="cols">
    <HomeBindings :page="page" />
    <section class="card">
      <h2>表决</h2>
      <p v-if="!page.motions?.length" class="soft">本户暂无表决。</p>
      <table v-else class="t tight">
        <tbody><tr v-for="m in page.motions" :key="m.id"><td><RouterLink :to="'/motions/' + m.id">{{ m.title }}</RouterLink></td><td class="n" :class="{ late: m.conflict }">{{ voteWords(m) }}</td></tr></tbody>
      </table>
    </section>
    <section class="card">
      <h2>投诉 <small>没有留联系方式的不列出</small></h2>
      <button class="link" @click="revealing = true">查看这一户反映过的所有事</button>
      <RevealDialog v-if="revealing" :title="page.home.label + ' 反映过的事'" :headings="['编号', '事项', '日期']" :reveal="reveal" @close="revealing = false" />
      <table v-if="page.cases?.length" class="t tight">
        <tbody><tr v-for="c in page.cases" :key="c.id"><td><RouterLink :to="'/complaints/' + c.id">{{ c.gist || c.category_label }}</RouterLink></td><td>{{ day(c.filed_at) }}</td><td class="n">{{ CODES.complaint_status[c.status] }}</td></tr></tbody>
      </table>
    </section>
    <section v-if="page.pledges?.length" class="card">
      <h2>出资</h2>
      <table class="t tight">
        <thead><tr><th>用途</th><th class="n">答应出（元）</th><th class="n">到账（元）</th></tr></thead>
        <tbody>
          <tr v-for="p in page.pledges" :key="p.id"><td><RouterLink :to="p.collection_id ? '/funds/collections/' + p.collection_id : linkToLedger(p.purpose)">{{ p.collection_title ?? CODES.purpose[p.purpose.type] }}</RouterLink> <span class="soft">{{ nameStatus(p) }}</span></td><td class="n">{{ formatPledged(p) }}</td><td class="n">{{ formatReceived(p) }}<div v-for="words in listBeside(p)" :key="words" class="soft">{{ words }}</div></td></tr>
        </tbody>
      </table>
    </section>
    <slot />
  </div>
</template>

<style scoped>
.cols { grid-template-columns: 1fr 1fr; align-items: stretch; }
.card { margin: 0 !important; }
</style>
