<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import DeedButton from '../parts/DeedButton.vue'
import { CODES, count, fullDayAndTime } from '../words'
import MessagesDialog from './MessagesDialog.vue'

const props = defineProps<{ motionId: string; run: Schema['StaffSmsRunBody']; reload: () => Promise<void> }>()
const TAGS = { running: 'note', stopped: 'wait', cancelled: 'none', done: 'done' }
const STATES = Object.keys(CODES.sms_state) as Schema['TextingMessage']['state'][]
const counts = computed(() =>
  Object.fromEntries(STATES.map((state) => [state, `${CODES.sms_state[state]} ${count(props.run.counts[state])}`])),
)
const showsMessages = ref(false)

function change(step: 'stop' | 'resume' | 'cancel') {
  const params = { path: { id: props.motionId, run_id: props.run.id } }
  return want(api.POST(`/api/v1/staff/motions/{id}/sms/{run_id}/${step}`, { params })).finally(props.reload)
}
const action = useAction(change)
</script>

<template>
  <div class="sms-run">
    <p>
      <strong>{{ CODES.sms_kind[run.kind] }}</strong> <small class="soft">{{ fullDayAndTime(run.created_at) }}</small>
      <span class="tag" :class="TAGS[run.state]">{{ CODES.sms_run_state[run.state] }}</span>
    </p>
    <p class="sms-counts">
      <span v-for="state in STATES" :key="state" :class="{ soft: !run.counts[state] }">{{ counts[state] }}</span>
    </p>
    <p v-if="run.cause" class="told" :title="run.provider_code">{{ run.cause }}</p>
    <div class="row-actions">
      <button class="link" @click="showsMessages = true">短信明细</button>
      <span v-if="run.kind === 'entered'" class="soft">录入纸质票后自动发送；中断的每小时重试</span>
      <template v-else-if="run.counts.queued || run.state === 'stopped'">
        <button v-if="run.state === 'stopped'" class="link" :disabled="action.busy.value" @click="action.run('resume')">
          继续发送
        </button>
        <button v-else class="link" :disabled="action.busy.value" @click="action.run('stop')">暂停</button>
        <DeedButton class="link" words="取消发送" title="取消这批短信" :run="() => change('cancel')">
          尚未发出的 {{ count(run.counts.queued) }} 条不再发送，已发出的无法撤回。
        </DeedButton>
      </template>
    </div>
    <ActionNote :refused="action.refused.value" />
    <MessagesDialog
      v-if="showsMessages"
      :motion-id="motionId"
      :run="run"
      :counts="counts"
      @close="showsMessages = false"
    />
  </div>
</template>

<style scoped>
.sms-run {
  display: grid;
  gap: 4px;
  margin-top: 10px;
  padding-top: 8px;
  border-top: 1px solid var(--line);
}
small {
  margin-right: 6px;
}
.sms-counts {
  display: flex;
  flex-wrap: wrap;
  gap: 0 20px;
}
</style>
