<script setup lang="ts">
import { computed } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { session } from '../api/session'
import ActionNote from '../parts/ActionNote.vue'
import { nounOf, reword } from '../polls/poll'
import HoldDecisions from './HoldDecisions.vue'
import HoldMismatch from './HoldMismatch.vue'
import { causeOf, duration, fullInstant, timelineOf, type Hold, type Motion } from './hold'
import type { Tally } from './tally'

// A vote on hold: what happened, and the street's ways out.
const props = defineProps<{ motion: Motion; hold: Hold; tally: Tally }>()
const emit = defineEmits<{ changed: [] }>()

const conducts = session.member?.rights.includes('motions.conduct')
const report = useQuery(async () => {
  const params = { path: { id: props.motion.id } }
  return conducts ? want(api.GET('/api/v1/staff/motions/{id}/hold', { params })) : undefined
})
const decides = computed(() => props.motion.allowed.includes('resume'))
const timeline = computed(() => timelineOf(props.motion, report.data.value?.holds ?? [props.hold]))
const closedFirst = computed(() => Date.parse(props.motion.closes_at) < Date.parse(props.hold.until))
const backedUpAfterClose = computed(() => Date.parse(props.motion.closes_at) <= Date.parse(props.hold.from))

async function refresh() {
  emit('changed')
  await report.refresh()
}
</script>

<template>
  <p class="told banner" role="status">
    <b>暂缓出结果</b>
    <span>
      {{ causeOf(motion, hold) }}本次{{ nounOf(motion) }}不会自动出结果，{{
        decides ? '请选择一种处理方式并填写理由。' : '须由街道处理。'
      }}
    </span>
  </p>
  <ActionNote :refused="report.failed.value" />
  <section class="card">
    <h2>情况说明</h2>
    <ul class="timeline">
      <li v-for="line in timeline" :key="line.at + line.text">
        <time :datetime="line.at">{{ fullInstant(line.at) }}</time>
        <span>{{ line.text }}</span>
      </li>
    </ul>
    <p v-if="hold.reason === 'restored' && backedUpAfterClose" class="hint">
      备份时投票已经截止。备份之后录入的{{ reword(motion, '纸质票') }}不在备份中，须重新录入。
    </p>
    <p v-else-if="hold.reason === 'restored'" class="hint">
      备份至{{ closedFirst ? '截止' : '恢复' }}相隔
      <b>{{ duration(hold.from, closedFirst ? motion.closes_at : hold.until) }}</b>。其间提交的手机投票和录入的{{
        reword(motion, '纸质票')
      }}不在备份中，须重新提交或录入；业主可凭回执核对。
    </p>
    <p v-else-if="hold.reason === 'outage'" class="hint">
      服务中断 <b>{{ duration(hold.from, hold.until) }}</b>。已提交的投票不受影响；截止前收到的{{
        reword(motion, '纸质票')
      }}仍可登记、录入。
    </p>
    <p v-if="report.data.value?.voided" class="hint">
      已作废 <b>{{ report.data.value.voided }} 户</b>的票。未重新投票且足以改变结论的，结果为待定。
    </p>
    <p class="hint">所选处理方式、理由和经办人将载入结果公告。</p>
  </section>
  <HoldMismatch v-if="report.data.value" :motion="motion" :report="report.data.value" @changed="refresh" />
  <HoldDecisions
    v-if="decides && !report.data.value?.motion_altered"
    :motion="motion"
    :tally="tally"
    :voided="report.data.value?.voided ?? 0"
    @decided="emit('changed')"
    @changed="refresh"
  />
</template>

<style scoped>
.banner {
  display: flex;
  align-items: baseline;
  gap: 14px;
  margin-bottom: 16px;
}
.banner b {
  flex: none;
  font-size: 16px;
  color: var(--wait);
}
section.card {
  margin-bottom: 16px;
}
.timeline {
  list-style: none;
  padding: 0;
}
.timeline li {
  display: flex;
  gap: 16px;
  padding: 3px 0;
}
.timeline time {
  flex: 0 0 150px;
  color: var(--ink-2);
}
</style>
