<script setup lang="ts">
import { onScopeDispose, ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import ReporterPhone from './ReporterPhone.vue'

// A reporter who does not know of the answer yet: the clerk rings or visits her, and says what came of it.
const props = defineProps<{ reporter: Schema['ComplaintsUntoldReporter']; isMerged: boolean }>()
const emit = defineEmits<{ changed: [] }>()

const record = useAction(async (reached: boolean) => {
  const params = { path: { id: props.reporter.complaint_id } }
  await want(api.POST('/api/v1/staff/complaints/{id}/tell', { params, body: { reached } }))
  emit('changed')
})

// A second click could hit the next reporter, who appears in the same place.
const isFresh = ref(true)
const timer = window.setTimeout(() => (isFresh.value = false), 1000)
onScopeDispose(() => clearTimeout(timer))

function recordOnce(click: MouseEvent, reached: boolean) {
  if (click.detail < 2) void record.run(reached)
}
</script>

<template>
  <div class="told untold">
    <p>
      <b v-if="reporter.door">请上门告知：{{ reporter.door }}</b>
      <b v-else>请打电话告知{{ reporter.contact_masked || '本人' }}</b>
      <template v-if="isMerged">（并入本件的 {{ reporter.number }}）</template>
    </p>
    <p class="said">{{ reporter.outcome }}</p>
    <p class="answers">
      <ReporterPhone v-if="!reporter.door" :id="reporter.complaint_id" />
      <button :disabled="record.busy.value || isFresh" @click="recordOnce($event, true)">已告知本人</button>
      <button :disabled="record.busy.value || isFresh" @click="recordOnce($event, false)">
        {{ reporter.door ? '找不到人，不再上门' : '联系不上，不再打' }}
      </button>
    </p>
    <ActionNote :refused="record.refused.value" />
  </div>
</template>

<style scoped>
.untold {
  display: grid;
  gap: 8px;
  margin-bottom: 12px;
}
.said {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.answers {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 10px;
}
</style>
