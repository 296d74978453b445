<script setup lang="ts">
import { computed } from 'vue'
import type { Schema } from '../api/client'
import { count } from '../words'

const props = defineProps<{ report: Schema['StaffReportBody'] }>()
const leftOut = computed(() => props.report.rows - props.report.valid - props.report.incomplete)
const total = (of: 'properties' | 'incomplete' | 'owners_without_document') => props.report.estates.reduce((sum, e) => sum + (e[of] ?? 0), 0)
const withoutDocument = computed(() => total('owners_without_document'))
const width = (part: number) => ({ width: (100 * part) / (props.report.rows || 1) + '%' })
</script>

<template>
  <section class="card">
    <h2>存入以后 <small>{{ count(report.rows) }} 行</small></h2>
    <div class="g tall"><i :style="width(report.valid)" /><i class="third" :style="width(report.incomplete)" /><i class="grey" :style="width(leftOut)" /></div>
    <p class="key">
      <span><i />完整 {{ count(report.valid) }}</span><span><i class="third" />待补 {{ count(report.incomplete) }}</span>
      <span v-if="leftOut"><i class="grey" />重复不存 {{ count(leftOut) }}</span>
    </p>
    <div class="estates" tabindex="0" role="region" aria-label="各小区的房屋">
      <table class="t tight">
        <thead><tr><th>小区</th><th class="n">房屋（户）</th><th class="n">待补</th><th v-if="withoutDocument" class="n">无证号</th></tr></thead>
        <tbody>
          <tr v-for="e in report.estates" :key="e.name"><td>{{ e.name }}</td><td class="n">{{ count(e.properties + e.incomplete) }}</td><td class="n">{{ count(e.incomplete) }}</td><td v-if="withoutDocument" class="n">{{ count(e.owners_without_document ?? 0) }}</td></tr>
          <tr class="sum"><td>合计</td><td class="n">{{ count(total('properties') + total('incomplete')) }}</td><td class="n">{{ count(total('incomplete')) }}</td><td v-if="withoutDocument" class="n">{{ count(withoutDocument) }}</td></tr>
        </tbody>
      </table>
    </div>
    <p v-if="withoutDocument" class="soft">{{ count(withoutDocument) }} 位产权人无证件号码（按房屋计），凭姓名和证件后六位绑定时须由社区核实。可补上号码后重新导入。</p>
  </section>
</template>

<style scoped>
.key { margin-top: 6px; }
.estates { margin-top: 10px; max-height: 290px; overflow: auto; }
.estates td:first-child { white-space: normal; }
</style>
