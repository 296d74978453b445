<script setup lang="ts">
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import { session } from '../api/session'
import ActionNote from '../parts/ActionNote.vue'
import { reword } from '../polls/poll'
import { CODES, dayAndTime } from '../words'

// One voter's visits, and while `noting` a button for each result.
type Visit = Schema['StaffVisitedBody']
const props = defineProps<{ motion: Schema['StaffMotionBody']; voterId: string; visits: Visit[]; noting: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const path = { id: props.motion.id, voter_id: props.voterId }
const mayTakeBack = (visit: Visit): boolean =>
  visit.staff.id === session.member!.id && props.motion.allowed.includes('visit')
const describe = (visit: Visit): string =>
  reword(props.motion, CODES.visit[visit.result]!) +
  (visit.staff.name ? `（${visit.staff.name}）` : '') +
  (visit.note && '，' + visit.note)

const note = useAction(async (result: Visit['result']) => {
  await want(api.POST('/api/v1/staff/motions/{id}/voters/{voter_id}/visits', { params: { path }, body: { result } }))
  emit('changed')
})
const takeBack = useAction(async (visit_id: string) => {
  const params = { path: { ...path, visit_id } }
  await want(api.DELETE('/api/v1/staff/motions/{id}/voters/{voter_id}/visits/{visit_id}', { params }))
  emit('changed')
})
</script>

<template>
  <p v-for="visit in visits" :key="visit.id" class="visit">
    <small class="soft">{{ dayAndTime(visit.at) }}</small>
    {{ describe(visit) }}
    <button v-if="mayTakeBack(visit)" class="link" :disabled="takeBack.busy.value" @click="takeBack.run(visit.id)">
      撤回走访
    </button>
  </p>
  <div v-if="noting" class="results">
    <button
      v-for="(words, result) in CODES.visit"
      :key="result"
      :disabled="note.busy.value"
      @click="note.run(result as Visit['result'])"
    >
      {{ reword(motion, words) }}
    </button>
  </div>
  <ActionNote :refused="note.refused.value ?? takeBack.refused.value" :done="note.done.value">已记录。</ActionNote>
</template>

<style scoped>
.visit {
  margin: 6px 0;
}
.results {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  margin: 8px 0;
}
</style>
