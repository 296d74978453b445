<script setup lang="ts">
import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import FormDialog from '../parts/FormDialog.vue'
import { loadSite } from './site'
import SiteFields from './SiteFields.vue'

const props = defineProps<{ known: Schema['SiteForm'] }>()
const emit = defineEmits<{ close: []; saved: [] }>()
const form = ref({ ...props.known.site })

async function save() {
  await want(api.PUT('/api/v1/staff/system/site', { body: form.value }))
  emit('saved')
  await loadSite()
}
</script>

<template>
  <FormDialog title="主办单位和备案号" deed="保存" :run="save" @close="$emit('close')">
    <SiteFields v-model="form" :fixed="known.fixed" />
  </FormDialog>
</template>
