<script setup lang="ts">
import { want, type Schema } from '../api/client'
import { useEdit } from '../drafts/useEdit'
import FormDialog from '../parts/FormDialog.vue'
import { loadSite, SITE_LABELS } from './site'
import SiteFields from './SiteFields.vue'

const props = defineProps<{ known: Schema['SiteForm'] }>()
const emit = defineEmits<{ close: []; saved: [] }>()
const edit = useEdit(
  () => props.known,
  ({ site }) => site,
  { labels: SITE_LABELS },
)

async function save() {
  await want(edit.PUT('/api/v1/staff/system/site', { body: edit.form }))
  emit('saved')
  await loadSite()
}
</script>

<template>
  <FormDialog title="主办单位和备案号" deed="保存" :edit="edit" :run="save" @close="$emit('close')">
    <SiteFields :model-value="edit.form" :fixed="known.fixed" />
  </FormDialog>
</template>
