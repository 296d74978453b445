<script setup lang="ts">
import { onMounted, ref } from 'vue'
import { api, want } from '../api/client'
import ScanView from '../papers/ScanView.vue'
import { mayDecideAnswers } from '../waiting/answers'
import { fullDay, fullDayAndTime } from '../words'
import DoubtDecision from './DoubtDecision.vue'
import type { Doubt } from './doubts'

// One opened doubt. Mounting it loads the scans, which the server writes to the audit log.
const props = defineProps<{ doubt: Doubt }>()
defineEmits<{ changed: [] }>()

const box = ref<HTMLElement>()
onMounted(() => box.value?.scrollIntoView({ block: 'nearest' }))

function loadScan(file_id: string): Promise<unknown> {
  const params = { path: { id: props.doubt.id, file_id } }
  return want(api.GET('/api/v1/staff/doubts/{id}/scans/{file_id}', { params, parseAs: 'blob' }))
}
</script>

<template>
  <div ref="box" class="doubt-case">
    <div v-if="doubt.scan_file_ids.length" class="scans">
      <ScanView :key="doubt.scan_file_ids.join()" :scans="doubt.scan_file_ids" :load="loadScan" band="" />
      <p class="hint">
        查看扫描件会记入操作记录。{{ doubt.shares_paper ? '上面还有其他住户，业主在手机上看不到。' : '' }}
      </p>
    </div>
    <p v-else-if="doubt.accepted" class="told related">
      这是社区核对后计入的手机作答，没有纸质材料。
      <RouterLink
        v-if="mayDecideAnswers()"
        :to="{
          path: '/waiting-answers',
          query: { state: 'accepted', home: doubt.property_id, motion: doubt.motion_id, survey: doubt.survey_id },
        }"
        >谁答的</RouterLink
      >
    </p>
    <p v-else-if="!doubt.decided_at" class="told">
      {{ doubt.on_paper ? '录入时没有扫描件，请调取原件核对。' : '没有纸质材料，请向本户核实。' }}
    </p>
    <div class="findings">
      <p v-if="doubt.raised_at">
        <span class="soft">{{ fullDay(doubt.raised_at) }}</span>
        {{ doubt.cause !== 'denied' ? '列入待核实' : doubt.name ? doubt.name + '当面否认' : '业主提出否认' }}
      </p>
      <p v-if="doubt.words">业主说明：“{{ doubt.words }}”</p>
      <p class="related">
        <RouterLink v-if="$route.params.id !== doubt.property_id" :to="'/homes/' + doubt.property_id"
          >查看房屋</RouterLink
        >
        <RouterLink v-if="doubt.motion_id && $route.params.id !== doubt.motion_id" :to="'/motions/' + doubt.motion_id"
          >查看表决</RouterLink
        >
        <RouterLink v-if="doubt.survey_id && $route.params.id !== doubt.survey_id" :to="'/surveys/' + doubt.survey_id"
          >查看问卷</RouterLink
        >
      </p>
      <p v-if="doubt.status === 'unneeded'">表决已取消，这一项不再计入，无须核实。</p>
      <template v-else-if="doubt.decided_at">
        <p>
          <span class="soft">{{ fullDayAndTime(doubt.decided_at) }}</span>
          {{ doubt.status === 'struck' ? '作废' : '认定有效' }}，理由：{{ doubt.reason }}
        </p>
        <p v-if="doubt.by_involved">街道没有未经手此事的账号，由两人共同认定。</p>
        <p class="soft">经办人和影响见房屋页面的“变更登记”。</p>
      </template>
      <DoubtDecision v-else :doubt="doubt" @changed="$emit('changed')" />
    </div>
  </div>
</template>

<style scoped>
.doubt-case {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(280px, 1fr));
  align-items: start;
  gap: 16px;
  padding-bottom: 12px;
}
.scans {
  display: flex;
  flex-direction: column;
  height: 480px;
}
.findings {
  display: grid;
  gap: 10px;
}
.related a {
  margin-right: 16px;
  text-decoration: underline;
}
</style>
