<script setup lang="ts">
import { api, want } from '../api/client'
import DeedDialog from '../parts/DeedDialog.vue'

// Takes back a paper that was entered for the wrong voter, or an accepted answer.
const props = defineProps<{ motionId: string; voterId: string; label: string; sheet?: number; isAccepted?: boolean }>()
const emit = defineEmits<{ close: []; retracted: [] }>()

async function retract(reason: string) {
  const params = { path: { id: props.motionId, voter_id: props.voterId } }
  const body = { reason, sheet: props.sheet }
  await want(api.POST('/api/v1/staff/motions/{id}/ballots/{voter_id}/retraction', { params, body }))
  emit('retracted')
}
</script>

<template>
  <DeedDialog
    :title="isAccepted ? '撤回已计入的手机作答？' : '撤回录错户的纸质票？'"
    deed="撤回"
    stay="不撤回"
    reason="撤回原因"
    :run="retract"
    @close="$emit('close')"
  >
    <p v-if="isAccepted">{{ label }}的这份手机作答不再计入，也不能恢复。结果里会写明撤回了几份。</p>
    <p v-else>
      {{
        label
      }}的这张纸质票不再计入，该户此前的票恢复有效，已绑定的业主可在手机的“消息”里看到。撤回后请按正确的门牌重新录入。
    </p>
  </DeedDialog>
</template>
