<script setup lang="ts">
import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { EXTENSION_REASON, isPoll, proposeClose } from '../polls/poll'

const props = defineProps<{ motion: Schema['StaffMotionBody']; lacksQuorum?: boolean }>()
const emit = defineEmits<{ close: []; changed: [] }>()
const until = ref(proposeClose(props.motion))
const reason = ref(isPoll(props.motion) && props.lacksQuorum ? EXTENSION_REASON : '')

async function extend() {
  const body = { closes_at: until.value, reason: reason.value.trim() }
  await want(api.POST('/api/v1/staff/motions/{id}/extend', { params: { path: { id: props.motion.id } }, body }))
  emit('changed')
}
</script>

<template>
  <FormDialog :title="isPoll(motion) ? '延长征询时间' : '延长投票时间'" deed="延长" :run="extend" @close="$emit('close')">
    <label class="w">延长原因（向业主公布）<input v-model="reason" required maxlength="200" /></label>
    <DateField v-model="until" time class="w" label="新的截止时间" />
  </FormDialog>
</template>
