<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { uploadFiles } from '../api/files'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import { CODES, dateOf } from '../words'
import { useProjectEdit } from './edit'
import StepDialog from './StepDialog.vue'
import { addPaper, setDates, type PaperKind, type Project } from './writes'

const props = defineProps<{ project: Project; asked: string }>() // asked: the kind of paper, or any other word
const KINDS = CODES.project_paper as Record<PaperKind, string>
const isKindGiven = props.asked in KINDS
const form = reactive({ kind: (isKindGiven ? props.asked : '') as PaperKind, title: '', on: dateOf() })
const edit = useProjectEdit(
  () => props.project,
  ({ dates }) => ({ actual_tendered: dates.tendered?.actual ?? '' }),
)
const lacksTenderDay = !edit.form.actual_tendered
const asksTenderDay = computed(() => form.kind === 'tender' && lacksTenderDay)
const files = ref<File[]>([])
// Representatives sign the report of an acceptance, so it is presumed to name them unless none took part.
const ticked = ref<boolean>()
const namesResidents = computed({
  get: (): boolean => ticked.value ?? (form.kind === 'acceptance_report' && props.project.representatives?.count !== 0),
  set: (value: boolean) => (ticked.value = value),
})

async function store() {
  if (asksTenderDay.value) await setDates(edit, edit.form)
  await addPaper(props.project, { ...form, readers: namesResidents.value ? 'office' : 'all', file_ids: await uploadFiles(files.value) })
}
</script>

<template>
  <StepDialog :title="'上传' + (isKindGiven ? KINDS[form.kind] : '材料')" deed="上传" :keep="form" :keep-for="asked" :edit="edit" :run="store">
    <label v-if="!isKindGiven">材料类型<select v-model="form.kind" required><option value="" disabled>请选择</option><option v-for="(words, kind) in KINDS" :key="kind" :value="kind">{{ words }}</option></select></label>
    <FileField v-model="files" label="文件（照片或者 PDF）" required />
    <DateField v-model="form.on" label="材料上的日期" required />
    <DateField v-if="asksTenderDay" v-model="edit.form.actual_tendered" label="招标日期" required />
    <label v-if="!isKindGiven" class="w">名称<input v-model="form.title" maxlength="100" :placeholder="KINDS[form.kind]" /></label>
    <p class="w ticks"><label class="w"><input v-model="namesResidents" type="checkbox" /> 有居民的姓名或签字，上传后只有街道和社区能打开</label></p>
  </StepDialog>
</template>
