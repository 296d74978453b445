<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { useQuery } from '../api/query'
import ActionNote from '../parts/ActionNote.vue'
import DateField from '../parts/DateField.vue'
import ModalDialog from '../parts/ModalDialog.vue'
import { fullDay } from '../words'
import { daysAhead } from './draft'
import RollReport from './RollReport.vue'

// Before the roll is frozen, owners may say on the phone what is wrong in it.
const props = defineProps<{ id: string; asking: boolean; asked: () => Promise<void> }>()
const emit = defineEmits<{ close: [] }>()
const params = { path: { id: props.id } }
const until = ref(daysAhead(5, '18:00'))

const reports = useQuery(() => want(api.GET('/api/v1/staff/motions/{id}/roll-reports', { params })))
const ask = useAction(async () => {
  await want(api.POST('/api/v1/staff/motions/{id}/roll-check', { params, body: { until: until.value } }))
  await props.asked()
  emit('close')
})
</script>

<template>
  <p v-if="ask.done.value" class="told ok" role="status">已经请业主核对，{{ fullDay(until) }}截止。业主的意见将列在此处。</p>
  <section v-if="reports.data.value?.total" class="card">
    <h2>业主对名册的意见 <small>{{ reports.data.value.total }} 条</small></h2>
    <RollReport v-for="r in reports.data.value.items" :key="r.id" :motion-id="id" :report="r" @answered="reports.refresh" />
  </section>
  <ModalDialog v-if="asking" title="请业主核对名册" @close="$emit('close')">
    <form @submit.prevent="ask.run">
      <p>已绑定房屋的业主可从手机首页进入，核对姓名、面积和门牌并提出意见。</p>
      <DateField v-model="until" time class="until" label="核对截止时间" />
      <ActionNote :refused="ask.refused.value" />
      <p class="ends"><button type="button" @click="$emit('close')">返回</button> <button class="go" autofocus :disabled="ask.busy.value">请业主核对</button></p>
    </form>
  </ModalDialog>
</template>

<style scoped>
.until { margin: 12px 0; }
</style>
