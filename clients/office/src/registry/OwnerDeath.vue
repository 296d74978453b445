<script setup lang="ts">
import { api, want } from '../api/client'
import EndingButton from '../endings/EndingButton.vue'
import type { Ending, EndingFields } from '../endings/endings'

const props = defineProps<{ homeId: string; owner: { id: string; name_masked: string; document_masked?: string } }>()

function send(fields: EndingFields, dry_run: boolean): Promise<Ending> {
  const params = { path: { id: props.homeId }, query: { dry_run } }
  const body = { ...fields, on: fields.on ?? '', owner_id: props.owner.id }
  return want(api.POST('/api/v1/staff/properties/{id}/deaths', { params, body }))
}
</script>

<template>
  <EndingButton
    class="link"
    words="登记去世"
    :title="`登记去世 ${owner.name_masked} ${owner.document_masked ?? ''}`"
    day="去世日期"
    papers="死亡证明等材料（选填）"
    :send="send"
  />
</template>
