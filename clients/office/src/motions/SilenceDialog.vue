<script setup lang="ts">
import { ref } from 'vue'
import { want, type Schema } from '../api/client'
import { uploadFiles } from '../api/files'
import { useEdit } from '../drafts/useEdit'
import DateField from '../parts/DateField.vue'
import FileField from '../parts/FileField.vue'
import FormDialog from '../parts/FormDialog.vue'

// Records the estate's own rule that who stays silent follows the majority (从多数).
const props = defineProps<{ motion: Schema['StaffMotionBody'] }>()
const emit = defineEmits<{ close: []; changed: [] }>()
const edit = useEdit(
  () => props.motion,
  ({ silence_rule }) => ({ rule: '业主大会议事规则', clause: '', quote: '', adopted_on: '', ...silence_rule }),
  { labels: { rule: '文件名称', clause: '条款', quote: '条款原文', adopted_on: '通过日期' } },
)
const { form } = edit
const files = ref<File[]>([])

async function store() {
  const body = { ...form, file_ids: await uploadFiles(files.value) }
  await want(edit.PUT('/api/v1/staff/motions/{id}/silence-rule', { params: { path: { id: props.motion.id } }, body }))
  emit('changed')
}
</script>

<template>
  <FormDialog title="从多数规则" deed="保存" :keep="form" :edit="edit" :run="store" @close="$emit('close')">
    <p class="hint w">
      小区规约约定“未参与表决的业主视为同意多数意见”的，在此登记。仅作为参考列在结果旁，不改变表决结果。
    </p>
    <label>文件名称<input v-model="form.rule" required maxlength="100" /></label>
    <label>条款<input v-model="form.clause" required maxlength="50" placeholder="例如：第十二条" /></label>
    <label class="w">条款原文<textarea v-model="form.quote" rows="3" required maxlength="500" /></label>
    <DateField v-model="form.adopted_on" label="通过日期（须早于表决发布）" required />
    <FileField v-model="files" label="文件照片或扫描件" required />
  </FormDialog>
</template>
