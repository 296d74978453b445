<script setup lang="ts">
import { computed } from 'vue'
import YuanField from '../parts/YuanField.vue'
import { keyOfRow } from '../parts/fields'
import { CODES, yuan } from '../words'
import { describeEstimate } from './estimate'
import { SOURCES, type Fund } from './scheme'

const props = defineProps<{ estimate: number }>()
const funds = defineModel<Fund[]>({ required: true })
const gap = computed(() => props.estimate - funds.value.reduce((sum, f) => sum + f.amount_fen, 0))
const add = (source = '') => (funds.value = [...funds.value, { source: source as Fund['source'], amount_fen: Math.max(0, gap.value) }])

function setSource(fund: Fund, source: Fund['source']) {
  fund.source = source
  fund.ground = undefined
}
</script>

<template>
  <section class="card">
    <h2>计划资金来源 <small :class="{ late: gap > 0 }">概算 {{ describeEstimate(estimate) }}{{ gap > 0 ? `，还差 ${yuan(gap)} 元` : '' }}</small></h2>
    <div v-for="fund in funds" :key="keyOfRow(fund)" class="fund">
      <label>来源<select :value="fund.source" @change="setSource(fund, ($event.target as HTMLSelectElement).value as Fund['source'])"><option value="" disabled>请选择</option><option v-for="(words, source) in SOURCES" :key="source" :value="source">{{ words }}</option></select></label>
      <YuanField v-model="fund.amount_fen" label="金额" required />
      <button type="button" class="link" :aria-label="'删除' + (SOURCES[fund.source] ?? '这一笔')" @click="funds = funds.filter((f) => f !== fund)">删除</button>
      <label v-if="fund.source === 'fiscal'" class="all">财政出资依据<select v-model="fund.ground"><option :value="undefined" disabled>请选择</option><option v-for="(words, ground) in CODES.fiscal_ground" :key="ground" :value="ground">{{ words }}</option></select></label>
    </div>
    <p class="adds">
      <button type="button" class="link" @click="add('fiscal')">增加财政资金</button>
      <button type="button" class="link" @click="add('cash')">增加居民出资</button>
      <button type="button" class="link" @click="add()">增加其他来源</button>
    </p>
  </section>
</template>

<style scoped>
.fund { display: grid; grid-template-columns: 1fr 1fr auto; gap: 8px; align-items: end; margin-bottom: 12px; }
.fund > .link { padding-bottom: 8px; }
.adds { display: flex; flex-wrap: wrap; gap: 4px 16px; }
.all { grid-column: 1 / -1; }
</style>
