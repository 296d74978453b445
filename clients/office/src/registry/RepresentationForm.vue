<script setup lang="ts">
import { reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { CODES } from '../words'
import HomeField from './HomeField.vue'

type Basis = Schema['StaffRepresentationBody']['basis']
const emit = defineEmits<{ close: []; stored: [] }>()
const BASES = CODES.basis as Record<Basis, string>
const form = reactive({ property_id: '', basis: 'guardian' as Basis, name: '', phone: '', words: '' })
const files = ref<File[]>([])

async function store() {
  const { phone, ...rest } = form
  await want(api.POST('/api/v1/staff/representations', { body: { ...rest, ...(phone && { phone }), file_ids: await uploadFiles(files.value) } }))
  emit('stored')
}
</script>

<template>
  <FormDialog title="登记监护人、代表人" deed="登记" :run="store" @close="$emit('close')">
    <HomeField v-model="form.property_id" />
    <label class="w">代表依据<select v-model="form.basis"><option v-for="(words, basis) in BASES" :key="basis" :value="basis">{{ words }}</option></select></label>
    <label>姓名<input v-model="form.name" required maxlength="50" /></label>
    <label>电话，填了就可以在手机上投票<input v-model="form.phone" inputmode="tel" /></label>
    <label class="w">说明<input v-model="form.words" required maxlength="500" placeholder="例如：业主的儿子，法院指定监护人" /></label>
    <FileField v-model="files" class="w" label="证明材料（照片或者 PDF）" required />
  </FormDialog>
</template>
