<script setup lang="ts">
import { reactive } from 'vue'
import { useRouter } from 'vue-router'
import { allPages, api, want } from '../api/client'
import { useQuery } from '../api/query'
import { Refusal } from '../api/refusal'
import DateField from '../parts/DateField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { CODES } from '../words'

const emit = defineEmits<{ close: []; called: [] }>()
const router = useRouter()
const KINDS = CODES.meeting_kind as Record<'mobilisation' | 'council', string>
const form = reactive({ kind: 'mobilisation' as keyof typeof KINDS, title: '', estate: '', place: '', from: '', until: '', agenda: '' })
const estates = useQuery(() => want(allPages.GET('/api/v1/staff/estates')))

async function call() {
  if (!form.from || !form.until) throw new Refusal(422, 'invalid', '请先选择开始和结束的时间。')
  const { estate, ...rest } = form
  const meeting = await want(api.POST('/api/v1/staff/meetings', { body: { ...rest, audience: { type: 'estate', id: estate } } }))
  emit('called')
  await router.push(`/notices/${meeting.notice_id}/draft`) // the notice that calls it
}
function name() {
  form.title = (estates.data.value?.items.find((e) => e.id === form.estate)?.name ?? '') + KINDS[form.kind]
}
</script>

<template>
  <FormDialog title="通知开会" deed="下一步，看通知" :keep="form" :run="call" @close="$emit('close')">
    <label>会议类型<select v-model="form.kind" @change="name"><option v-for="(words, kind) in KINDS" :key="kind" :value="kind">{{ words }}</option></select></label>
    <label>小区<select v-model="form.estate" required @change="name"><option value="" disabled>选择小区</option><option v-for="e in estates.data.value?.items" :key="e.id" :value="e.id">{{ e.name }}</option></select></label>
    <label>名称<input v-model="form.title" required maxlength="100" /></label>
    <label>地点<input v-model="form.place" required maxlength="100" /></label>
    <DateField v-model="form.from" label="开始" time />
    <DateField v-model="form.until" label="结束" time />
    <label class="w">议程，一行一项<textarea v-model="form.agenda" rows="3" maxlength="2000" /></label>
  </FormDialog>
</template>
