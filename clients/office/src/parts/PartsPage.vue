<script setup lang="ts">
import { ref } from 'vue'
import { Refusal } from '../api/refusal'
import type { Finding } from '../registry/sheet'
import StageBar from '../way/StageBar.vue'
import ActionNote from './ActionNote.vue'
import BarLine from './BarLine.vue'
import BigFigure from './BigFigure.vue'
import ChoiceBar from './ChoiceBar.vue'
import ConsentMeter from './ConsentMeter.vue'
import DateField from './DateField.vue'
import { naturalDays } from './days'
import DayStrip from './DayStrip.vue'
import DoorPlan from './DoorPlan.vue'
import FileField from './FileField.vue'
import { icons } from './icons'
import LineIcon from './LineIcon.vue'
import LoadState from './LoadState.vue'
import PageHead from './PageHead.vue'
import RosterSheet from './RosterSheet.vue'
import StepBar from './StepBar.vue'

// Every part of the product on one page, with made-up content.
const states = ['took_part', 'unconfirmed', 'visited', 'nobody_home', 'delivered', 'none'] as const
const units = ['1单元', '2单元'].map((unit, u) => ({
  unit, building: '',
  floors: [6, 5, 4, 3, 2, 1].map((floor) => ({
    floor, homes: [1, 2].map((room) => ({ property_id: `${u}${floor}${room}`, voter_id: '', label: `${floor}0${room}`, state: states[(u + floor + room) % 6]! })),
  })),
}))
const door = ref(units[0]!.floors[1]!.homes[1])
const choice = ref<'one' | 'two'>('one')

const headings = new Map([['D', '楼栋'], ['G', '房号'], ['I', '建筑面积'], ['K', '产权人']])
const rows = new Map([[1, headings], ...[2, 3, 4].map((n): [number, Map<string, string>] => [n, new Map([['D', '1栋'], ['G', `${n}01`], ['I', n === 3 ? '-52.35' : '61.87'], ['K', '张某某']])])])
const finding = { sheet: '', row: 3, column: 'I', code: 'area_not_positive', message: '面积应当大于零' } as Finding
const focused = ref<Finding | undefined>(finding)
const day = ref('2026-12-19')
const instant = ref('2026-12-21T10:00:00Z')
const files = ref<File[]>([])
const failed = new Refusal(0, 'not_reached', '')
</script>

<template>
  <PageHead title="各页通用的部件" />
  <StepBar :steps="['草稿', '12月2日 公布', '投票中 · 还有 4 天', '12月21日 计票', '12月24日 封存']" :now="2" />
  <StageBar :stages="['摸底', '意愿', '方案', '表决', '施工']" :now="3" :lacking="[2]" :notes="{ 0: '符合条件', 1: '同意 68/81 户' }" />
  <div class="cols">
    <section class="card">
      <h2>日期和文件</h2>
      <div class="form">
        <DateField v-model="day" label="张贴日期" />
        <DateField v-model="instant" label="截止时间" time />
        <FileField v-model="files" class="w" label="张贴照片" />
      </div>
    </section>
    <section class="card">
      <h2>大数字和图标</h2>
      <p class="samples"><BigFigure :value="30" :whole="81" unit="户已参与" size="large" /><BigFigure label="计划投资" :value="66" unit="万元" /></p>
      <p class="samples"><small v-for="(_, name) in icons" :key="name"><LineIcon :name="name" /> {{ name }}</small></p>
    </section>
    <section class="card"><h2>参与情况</h2><ConsentMeter :part="{ heads: 101, area_m2: 10931.4 }" :whole="{ heads: 174, area_m2: 15842.55 }" :ratio="[2, 3]" :threshold="{ least: { heads: 116, area_m2: 10561.7 }, lacking: { heads: 15, area_m2: 0 } }" /></section>
    <section class="card"><h2>门牌</h2><DoorPlan v-model="door" building="" :units="units" /></section>
    <section class="card"><h2>名册</h2><RosterSheet v-model="focused" :rows="rows" :errors="[finding]" :warnings="[]" /></section>
    <section class="card"><h2>期限</h2><DayStrip :days="naturalDays('2026-12-19', '2026-12-28')" /></section>
    <section class="card"><h2>占比</h2><BarLine class="bar" :whole="100" :parts="[{ value: 40 }, { value: 20, look: 'half' }]" :line="66.67" line-words="三分之二" /></section>
    <section class="card"><h2>选一个</h2><ChoiceBar v-model="choice" :choices="{ one: '整个小区', two: '一栋楼' }" label="例子" /></section>
    <section class="card"><h2>正在加载</h2><LoadState :data="undefined" /></section>
    <section class="card"><h2>没连上</h2><LoadState :data="undefined" :failed="failed" /></section>
    <section class="card"><h2>不归您</h2><LoadState :data="undefined" :failed="new Refusal(404, '', '')" thing="这件投诉" /></section>
    <section class="card"><h2>办完以后</h2><ActionNote :refused="new Refusal(409, '', '别的同事刚刚已经派单，您的操作没有生效。')" /><ActionNote done /></section>
  </div>
</template>

<style scoped>
.cols { grid-template-columns: 1fr 1fr; }
.samples { display: flex; flex-wrap: wrap; align-items: baseline; gap: 4px 14px; }
.bar { margin-top: 24px !important; }
</style>
