<script setup lang="ts">
import { reactive } from 'vue'
import { useAction } from '../api/action'
import { uploadFile } from '../api/files'
import { Refusal } from '../api/refusal'
import ActionNote from '../parts/ActionNote.vue'
import FileField from '../parts/FileField.vue'
import FileLinks from '../parts/FileLinks.vue'
import { listDrawingPaths, type Plan } from './terms'

// The drawings in a plan's form. Each is uploaded at once, and attached when the form is saved.
defineProps<{ stored?: Plan }>()
const ids = defineModel<string[]>({ required: true })
const MOST = 9
const names = reactive<Record<string, string>>({})

const upload = useAction(async (files: File[]) => {
  if (ids.value.length + files.length > MOST) throw new Refusal(0, 'too_many_files', `图纸最多 ${MOST} 份。`)
  for (const file of files) {
    const id = await uploadFile(file)
    names[id] = file.name
    ids.value = [...ids.value, id]
  }
})
function remove(id: string): void {
  ids.value = ids.value.filter((other) => other !== id)
}
defineExpose({ busy: upload.busy })
</script>

<template>
  <ul v-if="ids.length" class="queue">
    <li v-for="(id, i) in ids" :key="id">
      <FileLinks
        v-if="stored?.drawing_ids?.includes(id)"
        :paths="listDrawingPaths(stored, [id])"
        :words="`图纸 ${i + 1}`"
      />
      <span v-else>图纸 {{ i + 1 }}：{{ names[id] ?? '已上传' }}</span>
      <button type="button" class="link" :aria-label="`删除图纸 ${i + 1}`" @click="remove(id)">删除</button>
    </li>
  </ul>
  <FileField
    :model-value="[]"
    :label="upload.busy.value ? '正在上传图纸…' : '添加图纸（图片或 PDF）'"
    :disabled="upload.busy.value"
    @update:model-value="upload.run"
  />
  <ActionNote :refused="upload.refused.value" />
</template>

<style scoped>
.file-field {
  margin-top: 10px;
}
</style>
