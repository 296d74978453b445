<script setup lang="ts">
import { computed } from 'vue'
import { api, want } from '../api/client'
import { session } from '../api/session'
import EndingButton from '../endings/EndingButton.vue'
import type { Ending, EndingFields } from '../endings/endings'

// For the street, while an ended binding or a death has left a ballot or a signature in doubt.
const props = defineProps<{ ending: Ending }>()
const isOffered = computed(
  () =>
    session.member?.rights.includes('endings.review') &&
    ['binding_end', 'death'].includes(props.ending.kind) &&
    props.ending.tasks?.some((task) => /^\/(motions|lifts)\//.test(task.link)),
)

function send(body: EndingFields, dry_run: boolean): Promise<Ending> {
  const params = { path: { id: props.ending.id }, query: { dry_run } }
  return want(api.POST('/api/v1/staff/endings/{id}/strike', { params, body }))
}
</script>

<template>
  <EndingButton
    v-if="isOffered"
    words="作废投票和签署"
    :title="'作废投票和签署：' + ending.label"
    papers="核查材料（可不传）"
    :send="send"
  />
</template>
