<script setup lang="ts">
import { ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { Refusal } from '../api/refusal'
import ChoiceBar from '../parts/ChoiceBar.vue'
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
const MODES = { incremental: '增量备份', full: '完整备份' }
const mode = ref<keyof typeof MODES>(props.backups.incremental ? 'incremental' : 'full')
const checkFolder = () => want(api.POST('/api/v1/staff/system/backup-folder', { body: { folder: form.value.folder } }))

async function save() {
  const { folder, passphrase } = form.value
  if (!isConfirmed(form.value)) throw new Refusal(422, 'invalid_request', NOT_CONFIRMED)
  await want(
    api.PUT('/api/v1/staff/system/backup-settings', {
      body: { folder, passphrase, incremental: mode.value === 'incremental' },
    }),
  )
  emit('saved')
}
</script>

<template>
  <FormDialog title="备份设置" deed="保存" :run="save" @close="$emit('close')">
    <div class="w">
      <ChoiceBar v-model="mode" :choices="MODES" label="备份方式" />
      <p v-if="mode === 'incremental'" class="hint">
        每个上传文件只存一份，节省磁盘。<b>拷贝备份时须拷贝整个备份目录</b>，单个备份文件不含上传文件，请告知安装人员。
      </p>
      <p v-else class="hint">每个备份文件都包含全部上传文件，可单独拷贝和恢复；所需磁盘空间约为数据量的 23 倍。</p>
    </div>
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
