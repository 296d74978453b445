<script setup lang="ts">
import { api, want } from '../api/client'
import DeedDialog from '../parts/DeedDialog.vue'
import { nounOf, type Motion } from '../polls/poll'

const props = defineProps<{ motion: Motion }>()
const emit = defineEmits<{ close: []; cancelled: [] }>()
const noun = nounOf(props.motion)

async function cancel(reason: string): Promise<void> {
  const params = { path: { id: props.motion.id } }
  await want(api.POST('/api/v1/staff/motions/{id}/cancel', { params, body: { reason } }))
  emit('cancelled')
}
</script>

<template>
  <DeedDialog
    :title="`取消这次${noun}？`"
    :deed="'取消' + noun"
    stay="不取消"
    reason="取消原因（向业主公布）"
    :run="cancel"
    @close="$emit('close')"
  >
    <p>
      {{ motion.title }}，名册上 {{ motion.roll?.heads }} 户。取消后不能恢复，不产生{{
        noun
      }}结果，已绑定的业主可在手机首页看到，其他业主须另行通知。
    </p>
  </DeedDialog>
</template>
