<script setup lang="ts">
import { ref, watch } from 'vue'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import LoadState from '../parts/LoadState.vue'
import PageTurner from '../parts/PageTurner.vue'
import { CODES, fullDayAndTime } from '../words'
import { OUTCOMES, type Outcome } from './calls'

const props = defineProps<{ id: string; mayUndo: boolean; busy: boolean; say: (sentence: string) => string }>()
defineEmits<{ undo: [id: string] }>()
const SIZE = 6
const page = ref(1)
const outcome = ref<Outcome | ''>('')
const { data, failed, refresh } = useQuery(() => {
  const query = { outcome: outcome.value || undefined, page: page.value, page_size: SIZE }
  return want(api.GET('/api/v1/staff/motions/{id}/calls', { params: { path: { id: props.id }, query } }))
})
watch(
  () => props.busy,
  (busy) => busy || (page.value > 1 ? (page.value = 1) : refresh()),
)
</script>

<template>
  <section class="card" aria-label="通话记录">
    <h2>
      通话记录
      <select v-model="outcome" aria-label="按结果筛选" @change="page = 1">
        <option value="">全部结果</option>
        <option v-for="one in OUTCOMES" :key="one" :value="one">{{ say(CODES.call_outcome[one]!) }}</option>
      </select>
    </h2>
    <LoadState :data="data" :failed="failed" @again="refresh">
      <ul class="queue">
        <li v-for="call in data?.items" :key="call.id">
          <div>
            {{ call.doors }}：{{ say(CODES.call_outcome[call.outcome]!) }}{{ call.no_sms ? '，不收短信' : '' }}
            <small class="soft">{{ fullDayAndTime(call.at) }} {{ call.staff.name }}</small>
          </div>
          <button v-if="call.own && mayUndo" class="link" :disabled="busy" @click="$emit('undo', call.id)">撤回</button>
        </li>
      </ul>
      <PageTurner v-model="page" :total="data?.total ?? 0" :size="SIZE" />
    </LoadState>
  </section>
</template>

<style scoped>
select {
  padding: 3px 6px;
  border: 1px solid var(--line);
  border-radius: var(--radius);
  margin: 0 0 0 auto;
  font-size: 13px;
  font-weight: 400;
}
small {
  display: block;
}
</style>
