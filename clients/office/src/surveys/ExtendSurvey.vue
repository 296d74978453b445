<script setup lang="ts">
import { ref } from 'vue'
import { api, want } from '../api/client'
import { daysAhead } from '../motions/draft'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'

const props = defineProps<{ id: string; closesAt: string }>()
const emit = defineEmits<{ close: []; changed: [] }>()
const until = ref(daysAhead(7, '18:00', props.closesAt))
const reason = ref('')

async function extend() {
  const body = { closes_at: until.value, reason: reason.value.trim() }
  await want(api.POST('/api/v1/staff/surveys/{id}/extend', { params: { path: { id: props.id } }, body }))
  emit('changed')
}
</script>

<template>
  <FormDialog title="延长填写时间" deed="延长" :run="extend" @close="$emit('close')">
    <label class="w">延长原因（向住户公布）<input v-model="reason" required maxlength="200" /></label>
    <DateField v-model="until" time class="w" label="新的截止时间" />
    <p class="w soft">尚未填写的住户可在手机端的“消息”中查看。已张贴的公告请重新打印。</p>
  </FormDialog>
</template>
