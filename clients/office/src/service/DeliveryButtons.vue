<script setup lang="ts">
import { reactive } from 'vue'
import { api, want } from '../api/client'
import { uploadFiles } from '../api/files'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import FormButton from '../parts/FormButton.vue'
import { dateOf } from '../words'
import { servedOn } from './service'

// A button for each way in which staff give one voter the ballot.
const props = defineProps<{ motionId: string; voterId: string; label: string; atDoor?: boolean }>()
const emit = defineEmits<{ recorded: [] }>()
const WAYS = [
  { way: 'handed', words: '表决票当面送达', picture: '签收照片（选填）', hint: '交给租户的，不算送达业主。' },
  { way: 'posted', words: '表决票放入信箱', picture: '送达照片', hint: '照片应能看清门牌和表决票。' },
  { way: 'letter', words: '已寄挂号信', picture: '邮局收据（选填）', hint: '信件被退回的，请回到这里登记。' },
] as const
const ways = WAYS.filter(({ way }) => !props.atDoor || way !== 'letter')

const blank = () => ({ day: dateOf(), number: '', files: [] as File[] })
const form = reactive(blank())

async function record(way: (typeof WAYS)[number]['way']) {
  const params = { path: { id: props.motionId, voter_id: props.voterId } }
  const body = {
    way,
    served_on: servedOn(form.day),
    tracking_number: form.number,
    file_ids: await uploadFiles(form.files),
  }
  await want(api.POST('/api/v1/staff/motions/{id}/voters/{voter_id}/deliveries', { params, body }))
  emit('recorded')
}
</script>

<template>
  <FormButton
    v-for="{ way, words, picture, hint } in ways"
    :key="way"
    :words="words"
    :title="`${words}：${label}`"
    deed="登记"
    :run="() => record(way)"
    @open="Object.assign(form, blank())"
  >
    <label v-if="way === 'letter'" class="w">挂号单号<input v-model="form.number" required maxlength="64" /></label>
    <FileField v-model="form.files" class="w" :label="picture" :required="way === 'posted'" />
    <DateField v-model="form.day" class="w" :label="way === 'letter' ? '交寄日期' : '送达日期'" required />
    <p class="w hint">{{ hint }}</p>
  </FormButton>
</template>
