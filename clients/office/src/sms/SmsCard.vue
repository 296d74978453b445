<script setup lang="ts">
import { computed, onScopeDispose, ref, watch } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import { CODES } from '../words'
import RunSummary from './RunSummary.vue'
import SendDialog from './SendDialog.vue'

const props = defineProps<{ motion: Schema['StaffMotionBody'] }>()
const emit = defineEmits<{ delivered: [] }>()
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
  () => status.value?.runs.reduce((sum, run) => sum + run.counts.delivered, 0),
  (_, before) => before !== undefined && emit('delivered'),
)

// Receipts may take days, and polling that long would keep an idle session alive.
const POLL_FOR = 5 * 60_000
let lastAction = Date.now()
function reload() {
  lastAction = Date.now()
  return refresh()
}
const mayChange = computed(() =>
  runs.value.some(({ state, counts }) => state === 'running' || counts.queued + counts.accepted + counts.unknown > 0),
)
const timer = window.setInterval(() => mayChange.value && Date.now() - lastAction < POLL_FOR && refresh(), 3000)
onScopeDispose(() => clearInterval(timer))
</script>

<template>
  <section class="card">
    <h2>短信提醒 <small>不算送达</small></h2>
    <LoadState :data="status" :failed="failed" @again="refresh">
      <template v-if="status">
        <p v-if="!status.kinds.length && !runs.length" class="soft">本次表决未发送短信。</p>
        <p v-else-if="status.kinds.length && !status.enabled" class="soft">
          短信未启用，可请系统管理员在“系统状态”中配置。
        </p>
        <p v-else class="acts">
          <button v-for="kind in status.kinds" :key="kind" @click="sending = kind">
            发送{{ CODES.sms_kind[kind] }}
          </button>
        </p>
        <RunSummary v-for="run in shown" :key="run.id" :motion-id="motion.id" :run="run" :reload="reload" />
        <p class="row-actions">
          <button v-if="mayChange" class="link" @click="reload">刷新</button>
          <button v-if="shown.length < runs.length" class="link" @click="showsAll = true">
            此前 {{ runs.length - shown.length }} 批
          </button>
        </p>
      </template>
    </LoadState>
    <SendDialog v-if="sending" :motion-id="motion.id" :kind="sending" @close="sending = undefined" @changed="reload" />
  </section>
</template>
