<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { useQuery } from '../api/query'
import { paperOf } from '../polls/poll'
import { ACCEPTED } from '../waiting/answers'
import { dayAndTime } from '../words'
import { describeState } from './choices'
import PrintDialog from './PrintDialog.vue'
import RetractDialog from './RetractDialog.vue'

// How the paper of one door stands, and what can be done about it.
const props = defineProps<{ motion: Schema['StaffMotionBody']; home: Schema['DoorsHome'] }>()
const emit = defineEmits<{ changed: [] }>()
const asked = ref<'' | 'print' | 'retract'>('')
const may = (action: Schema['StaffMotionBody']['allowed'][number]) => props.motion.allowed.includes(action)

const paper = useQuery(async () => {
  const params = { path: { id: props.motion.id, voter_id: props.home.voter_id } }
  if (!may('enter_paper')) return null
  const line = await want(api.GET('/api/v1/staff/motions/{id}/voters/{voter_id}/paper', { params }))
  return line.paper_state ? want(api.GET('/api/v1/staff/motions/{id}/ballots/{voter_id}', { params })) : null
})
const retractable = computed(() => !['retracted', 'replaced', undefined].includes(paper.data.value?.state))
const isAccepted = computed(() => paper.data.value?.accepted)
const paperName = computed((): string => {
  const { sheet = 1, sheets = [] } = paper.data.value ?? {}
  return sheets.length > 1 ? `共 ${sheets.length} 张纸质票，第 ${sheet} 张` : '纸质票'
})
const needsAnother = computed(() =>
  isAccepted.value ? paper.data.value?.own_acceptance : paper.data.value?.own && props.motion.paper_check === 'double',
)

async function retracted() {
  await paper.refresh()
  emit('changed')
}
</script>

<template>
  <p v-if="paper.failed.value" class="late" role="alert">{{ paper.failed.value.message }}</p>
  <p v-if="paper.data.value" class="state" :class="{ told: paper.data.value.state === 'unconfirmed' }">
    {{ isAccepted ? ACCEPTED + '：' : paperName }}{{ describeState(paper.data.value.state, paper.data.value) }}
    <br /><small
      >{{ paper.data.value.staff.name }} {{ dayAndTime(paper.data.value.entered_at) }}
      {{ isAccepted ? '核对' : '录入' }}</small
    >
  </p>
  <p class="actions">
    <RouterLink
      v-if="may('enter_paper')"
      class="button"
      :to="`/motions/${motion.id}?do=enter_papers&voter=${home.voter_id}`"
    >
      {{ retractable ? '更正或再录一张' : '录入本户的票' }}
    </RouterLink>
    <button v-if="may('print_papers')" @click="asked = 'print'">补打{{ paperOf(motion) }}</button>
    <button v-if="retractable && may('check_paper') && !needsAnother" @click="asked = 'retract'">录错撤回</button>
  </p>
  <p v-if="retractable && needsAnother" class="hint">
    本人{{ isAccepted ? '计入的手机作答' : '录错户的票' }}，须由另一位同事在此撤回。
  </p>
  <PrintDialog v-if="asked === 'print'" :motion="motion" :home="home" @close="asked = ''" />
  <RetractDialog
    v-if="asked === 'retract'"
    :motion-id="motion.id"
    :voter-id="home.voter_id"
    :label="home.label"
    :sheet="paper.data.value?.sheet"
    :is-accepted="isAccepted"
    @close="asked = ''"
    @retracted="retracted"
  />
</template>

<style scoped>
.state {
  margin-top: 12px;
}
.actions {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  margin-top: 8px;
}
</style>
