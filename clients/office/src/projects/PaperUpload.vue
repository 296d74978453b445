<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'
import { CODES, dateOf } from '../words'

type Kind = Schema['Post-staff-projects-id-papersRequest']['kind']
const props = defineProps<{ project: Schema['StaffProjectBody']; asked?: string }>() // asked: the kind of paper
const emit = defineEmits<{ close: []; stored: [] }>()
const KINDS = CODES.project_paper as Record<Kind, string>
const form = reactive({ kind: (props.asked ?? '') as Kind, title: '', on: dateOf() })
const tenderedOn = ref('')
const asksTenderDay = computed(() => form.kind === 'tender' && !(props.project.dates as Record<string, { actual?: string }>).tendered?.actual)
const files = ref<File[]>([])
// Representatives sign the report of an acceptance, so it is presumed to name them unless none took part.
const ticked = ref<boolean>()
const namesResidents = computed({
  get: (): boolean => ticked.value ?? (form.kind === 'acceptance_report' && props.project.representatives?.count !== 0),
  set: (value: boolean) => (ticked.value = value),
})

async function store() {
  const params = { path: { id: props.project.id } }
  if (asksTenderDay.value) await want(api.PUT('/api/v1/staff/projects/{id}/dates', { params, body: { dates: { tendered: { actual: tenderedOn.value } } } }))
  const readers: 'office' | 'all' = namesResidents.value ? 'office' : 'all'
  const body = { ...form, readers, title: form.title || KINDS[form.kind], file_ids: await uploadFiles(files.value) }
  await want(api.POST('/api/v1/staff/projects/{id}/papers', { params, body }))
  emit('stored')
}
</script>

<template>
  <FormDialog title="上传材料" deed="上传" :keep="form" :keep-for="asked" :run="store" @close="$emit('close')">
    <label>材料类型<select v-model="form.kind" required><option value="" disabled>请选择</option><option v-for="(words, kind) in KINDS" :key="kind" :value="kind">{{ words }}</option></select></label>
    <label>日期<input v-model="form.on" type="date" required /></label>
    <label v-if="asksTenderDay">招标日期<input v-model="tenderedOn" type="date" required /></label>
    <label class="w">名称<input v-model="form.title" maxlength="100" :placeholder="KINDS[form.kind]" /></label>
    <FileField v-model="files" class="w" label="文件（照片或者 PDF）" required />
    <p class="w ticks"><label class="w"><input v-model="namesResidents" type="checkbox" /> 有居民的姓名或签字，上传后只有街道和社区能打开</label></p>
  </FormDialog>
</template>
