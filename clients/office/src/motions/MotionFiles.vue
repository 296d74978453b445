<script setup lang="ts">
import { useAction } from '../api/action'
import { api, want } from '../api/client'
import { uploadFiles } from '../api/files'
import ActionNote from '../parts/ActionNote.vue'
import FileField from '../parts/FileField.vue'
import FileLinks from '../parts/FileLinks.vue'

// The attachments of a draft; each change is stored at once.
const props = defineProps<{ id: string; title?: string }>()
const ids = defineModel<string[]>({ required: true })

const change = useAction(async (kept: string[], added: File[]) => {
  const file_ids = [...kept, ...(await uploadFiles(added))]
  await want(api.PUT('/api/v1/staff/motions/{id}/files', { params: { path: { id: props.id } }, body: { file_ids } }))
  ids.value = file_ids
})
const remove = (id: string) =>
  change.run(
    ids.value.filter((other) => other !== id),
    [],
  )
defineExpose({ busy: change.busy })
</script>

<template>
  <section class="card">
    <h2>{{ title ?? '附件' }} <small>业主可以查看，发布后不能修改</small></h2>
    <ul v-if="ids.length" class="queue">
      <li v-for="(file, i) in ids" :key="file">
        <FileLinks :paths="[`/api/v1/staff/motions/${id}/files/${file}`]" :words="`附件 ${i + 1}`" />
        <button class="link" :aria-label="`删除附件 ${i + 1}`" @click="remove(file)">删除</button>
      </li>
    </ul>
    <FileField
      class="add"
      :model-value="[]"
      :label="change.busy.value ? '正在保存附件…' : '添加附件（图片或 PDF）'"
      :disabled="change.busy.value"
      @update:model-value="change.run(ids, $event)"
    />
    <ActionNote :refused="change.refused.value" />
  </section>
</template>

<style scoped>
.add {
  margin-top: 10px;
}
</style>
