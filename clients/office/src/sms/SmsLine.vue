<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { api, want, type Schema } from '../api/client'
import { usePolling } from '../api/polling'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import { CODES } from '../words'
import RunSummary from './RunSummary.vue'
import SendDialog from './SendDialog.vue'

// A vote's SMS in one line after the slot's buttons, and under it the runs that were sent.
const props = defineProps<{ motion: Schema['StaffMotionBody'] }>()
const emit = defineEmits<{ changed: [] }>()
const {
  data: status,
  failed,
  refresh,
} = useQuery(() => want(api.GET('/api/v1/staff/motions/{id}/sms', { params: { path: { id: props.motion.id } } })))
const sending = ref<Schema['TextingDraft']['kind']>()
const showsAll = ref(false)
const runs = computed(() => status.value?.runs ?? [])
const shown = computed(() => runs.value.filter((run, i) => showsAll.value || i === 0 || run.counts.queued > 0))
watch(
  () => status.value && JSON.stringify(runs.value.map((run) => run.counts)),
  (_, before) => before !== undefined && emit('changed'),
)

// Receipts may take days, which is too long to poll.
const POLL_FOR = 5 * 60_000
let lastAction = Date.now()
function reload() {
  lastAction = Date.now()
  return refresh()
}
const mayChange = computed(() =>
  runs.value.some(({ state, counts }) => state === 'running' || counts.queued + counts.accepted + counts.unknown > 0),
)
usePolling(() => mayChange.value && Date.now() - lastAction < POLL_FOR && refresh(), 3000)
</script>

<template>
  <p class="acts">
    <slot />
    <template v-if="status?.enabled">
      <button v-for="kind in status.kinds" :key="kind" @click="sending = kind">
        短信发送{{ CODES.sms_kind[kind] }}
      </button>
    </template>
    <span v-else-if="status?.kinds.length" class="soft">短信未启用，可请系统管理员在“系统状态”中配置。</span>
  </p>
  <ActionNote :refused="failed" />
  <RunSummary v-for="run in shown" :key="run.id" :motion-id="motion.id" :run="run" :reload="reload" />
  <p v-if="runs.length" class="row-actions">
    <button v-if="mayChange" class="link" @click="reload">刷新</button>
    <button v-if="shown.length < runs.length" class="link" @click="showsAll = true">
      此前 {{ runs.length - shown.length }} 批
    </button>
  </p>
  <SendDialog v-if="sending" :motion-id="motion.id" :kind="sending" @close="sending = undefined" @changed="reload" />
</template>

<style scoped>
.acts {
  flex-wrap: wrap;
  align-items: center;
}
</style>
