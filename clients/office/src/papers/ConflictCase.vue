<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import { api, want, type Schema } from '../api/client'
import ActionNote from '../parts/ActionNote.vue'
import { readNames } from '../parts/nameList'
import NamesInput from '../parts/NamesInput.vue'
import { checkFields } from '../parts/fields'

const props = defineProps<{ motionId: string; voter: Schema['StaffVoterBody'] }>()
const emit = defineEmits<{ settled: [] }>()
const witnesses = ref('')
const form = ref<HTMLElement>()

const settle = useAction(async (stands: 'paper' | 'phone') => {
  if (!checkFields(form.value)) return
  const path = { id: props.motionId, voter_id: props.voter.voter_id }
  const body = { stands, witnesses: readNames(witnesses.value).names }
  await want(api.POST('/api/v1/staff/motions/{id}/ballots/{voter_id}/conflict', { params: { path }, body }))
  emit('settled')
})
</script>

<template>
  <form ref="form" class="row" @submit.prevent>
    <span><b>{{ voter.properties?.map((p) => p.label).join('、') }}</b>　{{ voter.owners_masked }}</span>
    <p v-if="voter.own_conflict" class="soft own">这一份是您录入的，请业主在手机上确认，或由另一位工作人员当面确认。</p>
    <div v-else>
      <NamesInput v-model="witnesses" class="in" :aria-label="voter.properties?.[0]?.label + '见证人'" placeholder="两名见证人，用顿号隔开" />
    </div>
    <button v-if="!voter.own_conflict" :disabled="!witnesses || settle.busy.value" @click="settle.run('phone')">业主确认以手机票为准</button>
    <button v-if="!voter.own_conflict" :disabled="!witnesses || settle.busy.value" @click="settle.run('paper')">业主确认以纸质票为准</button>
    <ActionNote class="all" :refused="settle.refused.value" />
  </form>
</template>

<style scoped>
.row { display: grid; grid-template-columns: 1fr 240px auto auto; gap: 8px; align-items: center; padding: 8px 0; border-top: 1px solid var(--line); }
.row :deep(.in) { margin: 0; }
.all { grid-column: 1 / -1; }
.own { grid-column: 2 / -1; }
@media screen and (max-width: 600px) {
  .row { grid-template-columns: minmax(0, 1fr); }
}
</style>
