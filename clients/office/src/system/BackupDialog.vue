<script setup lang="ts">
import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { Refusal } from '../api/refusal'
import FormDialog from '../parts/FormDialog.vue'
import { isConfirmed, newPassphrase, NOT_CONFIRMED, type BackupForm } from './backup'
import BackupFields from './BackupFields.vue'

const props = defineProps<{ backups: Schema['StaffBackupsBody'] }>()
const emit = defineEmits<{ close: []; saved: [] }>()
const form = ref<BackupForm>({
  folder: props.backups.folder,
  passphrase: props.backups.has_passphrase ? '' : newPassphrase(),
  lastFour: '',
})
const checkFolder = () => want(api.POST('/api/v1/staff/system/backup-folder', { body: { folder: form.value.folder } }))

async function save() {
  const { folder, passphrase } = form.value
  if (!isConfirmed(form.value)) throw new Refusal(422, 'invalid_request', NOT_CONFIRMED)
  await want(api.PUT('/api/v1/staff/system/backup-settings', { body: { folder, passphrase } }))
  emit('saved')
}
</script>

<template>
  <FormDialog title="备份设置" deed="保存" :run="save" @close="$emit('close')">
    <BackupFields
      v-model="form"
      :office="backups.office"
      :folder-fixed="backups.folder_fixed"
      :check-folder="checkFolder"
    />
    <p v-if="!form.passphrase" class="w">
      <button type="button" @click="form.passphrase = newPassphrase()">更换备份口令</button>
    </p>
    <p v-else-if="backups.has_passphrase" class="w hint">此前的备份仍须使用原口令恢复，请保留原恢复单。</p>
  </FormDialog>
</template>
