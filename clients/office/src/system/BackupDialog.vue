<script setup lang="ts">
import { api, want, type Schema } from '../api/client'
import { Refusal } from '../api/refusal'
import { useEdit } from '../drafts/useEdit'
import ChoiceBar from '../parts/ChoiceBar.vue'
import FormDialog from '../parts/FormDialog.vue'
import { isConfirmed, newPassphrase, NOT_CONFIRMED } from './backup'
import BackupFields from './BackupFields.vue'

const props = defineProps<{ backups: Schema['StaffBackupsBody'] }>()
const emit = defineEmits<{ close: []; saved: [] }>()
const MODES = { incremental: '增量备份', full: '完整备份' }
const edit = useEdit(
  () => props.backups,
  ({ folder, incremental }) => ({
    mode: (incremental ? 'incremental' : 'full') as keyof typeof MODES,
    folder,
    passphrase: '', // never read back, so no conflict shows it
    lastFour: '',
  }),
  {
    labels: { mode: '备份方式', folder: '备份目录', passphrase: '备份口令', lastFour: '备份口令' },
    values: { mode: MODES },
    others: ({ has_passphrase }) => ({ 备份口令: has_passphrase ? '已设置' : '未设置' }),
  },
)
const { form } = edit
if (!props.backups.has_passphrase) form.passphrase = newPassphrase()
const checkFolder = () => want(api.POST('/api/v1/staff/system/backup-folder', { body: { folder: form.folder } }))

async function save(): Promise<void> {
  if (!isConfirmed(form)) throw new Refusal(422, 'invalid_request', NOT_CONFIRMED)
  const body = { folder: form.folder, passphrase: form.passphrase, incremental: form.mode === 'incremental' }
  await want(edit.PUT('/api/v1/staff/system/backup-settings', { body }))
  emit('saved')
}
</script>

<template>
  <FormDialog title="备份设置" deed="保存" :edit="edit" :run="save" @close="$emit('close')">
    <div class="w">
      <ChoiceBar v-model="form.mode" :choices="MODES" label="备份方式" />
      <p v-if="form.mode === 'incremental'" class="hint">
        每个上传文件只存一份，节省磁盘。<b>拷贝备份时须拷贝整个备份目录</b>，单个备份文件不含上传文件，请告知安装人员。
      </p>
      <p v-else class="hint">每个备份文件都包含全部上传文件，可单独拷贝和恢复；所需磁盘空间约为数据量的 23 倍。</p>
    </div>
    <BackupFields
      :model-value="form"
      :office="backups.office"
      :folder-fixed="backups.folder_fixed"
      :check-folder="checkFolder"
    />
    <p v-if="!form.passphrase" class="w">
      <button type="button" @click="form.passphrase = newPassphrase()">更换备份口令</button>
    </p>
    <p v-else-if="backups.has_passphrase" class="w hint">此前的备份仍须使用原口令恢复，请保留原恢复单。</p>
    <p v-if="form.passphrase && edit.overtaken" class="w hint">
      同事若也设置了口令，保存后改用您的这一个，请先与同事核对。
    </p>
  </FormDialog>
</template>
