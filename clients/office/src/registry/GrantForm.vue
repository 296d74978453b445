<script setup lang="ts">
import { reactive, ref } from 'vue'
import { allPages, api, want } from '../api/client'
import { uploadFiles } from '../api/files'
import { useQuery } from '../api/query'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'
import HomeField from './HomeField.vue'

// A power of attorney that an owner signed on paper, for one vote.
const emit = defineEmits<{ close: []; stored: [] }>()
const form = reactive({ motion_id: '', voter_id: '', principal: '', agent: '', agent_phone: '' })
const door = ref('')
const files = ref<File[]>([])

const motions = useQuery(async () => {
  const { items } = await want(allPages.GET('/api/v1/staff/motions', { params: { query: { status: 'open' } } }))
  return items
})

async function store() {
  const motion = motions.data.value!.find((m) => m.id === form.motion_id)!
  await want(api.POST('/api/v1/staff/grants', { body: { ...form, scope: '代为投票', until: motion.closes_at, file_ids: await uploadFiles(files.value) } }))
  emit('stored')
}
const typed = { form, door }
</script>

<template>
  <FormDialog title="登记委托书" deed="登记" :keep="typed" :run="store" @close="$emit('close')">
    <label class="w">哪一次表决<select v-model="form.motion_id" required><option value="" disabled>请选择</option><option v-for="m in motions.data.value" :key="m.id" :value="m.id">{{ m.title }}</option></select></label>
    <HomeField v-model="form.voter_id" v-model:door="door" :motion-id="form.motion_id" />
    <label class="w">业主，照委托书写全名<input v-model="form.principal" required maxlength="50" /></label>
    <label>代理人姓名<input v-model="form.agent" required maxlength="50" /></label>
    <label>代理人电话<input v-model="form.agent_phone" required inputmode="tel" /></label>
    <FileField v-model="files" class="w" label="委托书（照片或者 PDF）" required />
  </FormDialog>
</template>
