<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import { useQuery } from '../api/query'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { CODES, dateOf } from '../words'
import HomeField from './HomeField.vue'

type Basis = Schema['RegistryRepresentative']['basis']
const emit = defineEmits<{ close: []; stored: [] }>()
const BASES = CODES.basis as Record<Basis, string>
const form = reactive({ property_id: '', basis: '' as Basis, name: '', phone: '', words: '' })
const door = ref('')
const files = ref<File[]>([])

// Approving an heir records the owner's death, so the form asks whose and when.
const death = reactive({ owner_id: '', died_on: '' })
const { data: page } = useQuery(async () => {
  if (form.basis !== 'heir' || !form.property_id) return null
  return want(api.GET('/api/v1/staff/properties/{id}/page', { params: { path: { id: form.property_id } } }))
})
const owners = computed(() => page.value?.home.owners ?? [])
const asksDay = computed(() => !!death.owner_id && !page.value?.deaths[death.owner_id])
watch(owners, (all) => {
  if (!all.some((o) => o.id === death.owner_id)) death.owner_id = all.length === 1 ? all[0]!.id : ''
})

async function store() {
  const { phone, ...rest } = form
  await want(api.POST('/api/v1/staff/representations', { body: { ...rest, owner_id: death.owner_id, ...(asksDay.value && { died_on: death.died_on }), ...(phone && { phone }), file_ids: await uploadFiles(files.value) } }))
  emit('stored')
}
const typed = { form, door, death }
</script>

<template>
  <FormDialog title="登记监护人、代表人" deed="登记" :keep="typed" :run="store" @close="$emit('close')">
    <HomeField v-model="form.property_id" v-model:door="door" />
    <label class="w">代表依据<select v-model="form.basis" required><option value="" disabled>请选择</option><option v-for="(words, basis) in BASES" :key="basis" :value="basis">{{ words }}</option></select></label>
    <template v-if="owners.length">
      <label :class="{ w: !asksDay }">去世的产权人<select v-model="death.owner_id" required><option value="" disabled>请选择</option><option v-for="o in owners" :key="o.id" :value="o.id">{{ o.name_masked }} {{ o.document_masked }}</option></select></label>
      <DateField v-if="asksDay" v-model="death.died_on" label="去世日期" :max="dateOf()" required />
      <p v-if="asksDay" class="hint w">审核通过时一并登记去世：其绑定和委托随之结束，去世之后投的票、签的字交街道处理。</p>
    </template>
    <label>姓名<input v-model="form.name" required maxlength="50" /></label>
    <label>电话，填了就可以在手机上投票<input v-model="form.phone" inputmode="tel" /></label>
    <label class="w">说明<input v-model="form.words" required maxlength="500" placeholder="例如：业主的儿子，法院指定监护人" /></label>
    <FileField v-model="files" class="w" label="证明材料（照片或者 PDF）" required />
  </FormDialog>
</template>
