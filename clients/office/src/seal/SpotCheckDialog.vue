<script setup lang="ts">
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import { tick } from '../checklist/checklist'
import ActionNote from '../parts/ActionNote.vue'
import FormDialog from '../parts/FormDialog.vue'
import { paperOf, type Motion } from '../polls/poll'
import { fullDayAndTime } from '../words'
import HomeNames from './HomeNames.vue'

// Records that staff asked owners whether the papers in their names are theirs (抽查).
const props = defineProps<{ motion: Motion }>()
const emit = defineEmits<{ close: [] }>()
const { id } = props.motion
const params = { path: { id } }
const { data, failed } = useQuery(async () => {
  const [preflight, checklist] = await Promise.all([
    want(api.GET('/api/v1/staff/motions/{id}/seal-preflight', { params })),
    want(api.GET('/api/v1/staff/checklists/{id}', { params })),
  ])
  return {
    untold: preflight.warnings.find((warning) => warning.code === 'owners_not_told')?.homes,
    recorded: checklist.items.find((line) => line.code === 'tell_owners' && line.ticked_at),
  }
})

const untick = useAction(async () => {
  await tick(id, 'tell_owners', { done: false })
  emit('close')
})
</script>

<template>
  <FormDialog
    :title="'抽查' + paperOf(motion)"
    deed="已抽查"
    :run="() => tick(id, 'tell_owners')"
    @close="emit('close')"
  >
    <p class="w">抽查不是必须的。打电话或上门问过业主是否本人填的，可以在此记下抽查人和时间。</p>
    <p v-if="data?.untold" class="w">这些户的业主没有收到过录入的消息：<HomeNames :homes="data.untold" unit="户" /></p>
    <p v-if="data?.recorded" class="w">
      {{ data.recorded.ticked_by?.name }}{{ fullDayAndTime(data.recorded.ticked_at!) }} 登记过抽查。
      <button type="button" class="link" :disabled="untick.busy.value" @click="untick.run">撤销登记</button>
    </p>
    <ActionNote class="w" :refused="failed ?? untick.refused.value" />
    <p class="w hint">业主说没有填过的，请到“待核实”登记业主否认。</p>
  </FormDialog>
</template>
