<script setup lang="ts">
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { tick } from '../checklist/checklist'
import ActionNote from '../parts/ActionNote.vue'
import FormDialog from '../parts/FormDialog.vue'
import { paperOf, type Motion } from '../polls/poll'
import HomeNames from './HomeNames.vue'

// Records that staff asked owners whether the papers in their names are theirs (抽查).
const props = defineProps<{ motion: Motion }>()
const { id } = props.motion
const { data: untold, failed } = useQuery(async () => {
  const { warnings } = await want(api.GET('/api/v1/staff/motions/{id}/seal-preflight', { params: { path: { id } } }))
  return warnings.find((warning) => warning.code === 'owners_not_told')?.homes
})
</script>

<template>
  <FormDialog :title="'抽查' + paperOf(motion)" deed="已抽查" :run="() => tick(id, 'tell_owners')">
    <p class="w">抽查不是必须的。打电话或上门问过业主是否本人填的，可以在此记下抽查人和时间。</p>
    <p v-if="untold" class="w">这些户的业主没有收到过录入的消息：<HomeNames :homes="untold" unit="户" /></p>
    <ActionNote class="w" :refused="failed" />
    <p class="w hint">业主说没有填过的，请到“待核实”登记业主否认。</p>
  </FormDialog>
</template>
