<script setup lang="ts">
import { reactive, ref } from 'vue'
import { api, want } from '../api/client'
import { uploadFiles } from '../api/files'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import FormButton from '../parts/FormButton.vue'
import HomeField from '../registry/HomeField.vue'
import { dateOf } from '../words'

// An objection that somebody handed in on paper.
const props = defineProps<{ id: string; estateId?: string }>()
const emit = defineEmits<{ stored: [] }>()
const blank = () => ({ name: '', phone: '', door: '', property_id: '', text: '', on: dateOf() })
const form = reactive(blank())
const files = ref<File[]>([])

async function store() {
  const body = {
    name: form.name,
    phone: form.phone,
    property_id: form.property_id,
    text: form.text,
    received_on: form.on,
    file_ids: await uploadFiles(files.value),
  }
  await want(api.POST('/api/v1/staff/notices/{id}/objections', { params: { path: { id: props.id } }, body }))
  Object.assign(form, blank())
  emit('stored')
}
</script>

<template>
  <FormButton words="登记书面异议" deed="登记" :keep="form" :keep-for="id" :run="store" @open="files = []">
    <label>异议人<input v-model="form.name" required maxlength="50" /></label>
    <label>电话（选填）<input v-model="form.phone" type="tel" maxlength="40" autocomplete="off" /></label>
    <HomeField v-model="form.property_id" v-model:door="form.door" :estate-id="estateId" optional />
    <DateField v-model="form.on" label="收到日期" :max="dateOf()" required />
    <p class="hint">填了门牌，这一户才计为已读；不在名册里的可不填。</p>
    <label class="w">异议内容<textarea v-model="form.text" rows="3" required maxlength="2000" /></label>
    <FileField v-model="files" class="w" label="书面材料（照片或者 PDF）" />
  </FormButton>
</template>
