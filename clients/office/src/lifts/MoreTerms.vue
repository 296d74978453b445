<script setup lang="ts">
import { computed, ref } from 'vue'
import HundredthsInput from '../parts/HundredthsInput.vue'
import { CODES, yuan } from '../words'
import ClauseFields from './ClauseFields.vue'
import CostFields from './CostFields.vue'
import type { Table } from './draft'
import DrawingFields from './DrawingFields.vue'
import FloorTable from './FloorTable.vue'
import HouseholdTable from './HouseholdTable.vue'
import { sumOf, usesFloors, WORKS, type Door, type Form, type Plan } from './terms'

// 更多设置: the terms that few plans need. toShare is what agreed sums must come to.
const props = defineProps<{ doors: Door[]; tables: Table[]; stored?: Plan; result?: Plan; toShare?: number }>()
const form = defineModel<Form>({ required: true })
const drawings = ref<InstanceType<typeof DrawingFields>>()

const floors = computed(() => props.doors.flatMap((door) => door.floor ?? door.proposed_floor ?? []))
const agreed = computed(() => sumOf(form.value.households.map((h) => (h.joins ? h.fixed_fen : 0))))
const yearlyChoices = computed(() => {
  const stored = props.stored?.running?.sharing
  return [
    ...(stored ? [{ name: '保持不变：' + CODES.share_mode[stored.mode], sharing: stored }] : []),
    ...(['equal', 'area'] as const).map((each) => ({ name: CODES.share_mode[each], sharing: { mode: each } })),
    ...props.tables,
  ]
})
defineExpose({ isUploading: computed(() => !!drawings.value?.busy) })
</script>

<template>
  <div role="region" aria-label="更多设置">
    <div class="cols">
      <section class="card">
        <h2>名称、费用和系数</h2>
        <div class="form">
          <label class="w">方案名称<input v-model="form.title" required maxlength="100" /></label>
          <FloorTable
            v-if="usesFloors(form.sharing)"
            :key="form.sharing.mode"
            v-model="form.sharing"
            :floors="floors"
            of-stairwell
          />
          <CostFields v-model="form" />
          <label class="w tick"><input v-model="form.whole_yuan" type="checkbox" /> 按整元收，不收角、分</label>
        </div>
      </section>
      <section class="card">
        <h2>运行费用和工程信息</h2>
        <div class="form">
          <label>
            每年运行维护费（元）<HundredthsInput v-model="form.yearly_fen" unit="元" placeholder="未估算" />
          </label>
          <label>
            运行费分摊
            <select v-model="form.yearlySharing">
              <option :value="undefined">与加装费用相同</option>
              <option v-for="(c, i) in yearlyChoices" :key="i" :value="c.sharing">{{ c.name }}</option>
            </select>
          </label>
          <label v-for="name in ['size', 'drawings', 'supplier'] as const" :key="name">
            {{ WORKS[name] }}<input v-model="form.works[name]" maxlength="200" />
          </label>
        </div>
        <DrawingFields ref="drawings" v-model="form.drawing_ids" :stored="stored" />
        <p class="hint">
          业主投票前在手机上看到位置、规格和图纸。表决发布后再改动它们，须重新表决。图纸也随方案公示显示。
        </p>
      </section>
    </div>
    <section v-if="doors.length" class="card">
      <h2>逐户约定 <small>不参加的住户、低层补偿、占用专有部分；补偿计入各户分摊的总额</small></h2>
      <p v-if="toShare !== undefined" class="told" :class="{ ok: agreed === toShare }">
        应分摊 {{ yuan(toShare) }} 元，已约定 {{ yuan(agreed) }} 元，差额 {{ yuan(toShare - agreed) }} 元。
      </p>
      <p v-if="form.unassigned_fen" class="hint">
        原方案有补偿 {{ yuan(form.unassigned_fen) }} 元未分到户；逐户填写后，以各户合计为准。
      </p>
      <HouseholdTable v-model="form.households" :homes="doors" :shares="result?.shares" :sharing="form.sharing" />
    </section>
    <ClauseFields v-model="form.clauses" />
  </div>
</template>

<style scoped>
.cols {
  grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
  align-items: stretch;
}
.tick {
  color: var(--ink);
  font-size: 14px;
}
.tick input {
  display: inline;
  width: auto;
}
</style>
