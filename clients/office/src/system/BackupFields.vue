<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useAction } from '../api/action'
import type { Refusal } from '../api/refusal'
import ActionNote from '../parts/ActionNote.vue'
import PrintSheet from '../parts/PrintSheet.vue'
import { formatBytes, isConfirmed, newPassphrase, type BackupForm, type Disk } from './backup'
import RecoverySheet from './RecoverySheet.vue'
import TextField from './TextField.vue'

// The folder of backups and, where the form has one, the passphrase with its sheet to print.
const props = defineProps<{
  office: string
  folderFixed: boolean
  checkFolder: () => Promise<Disk>
  refused?: Refusal
}>()
const form = defineModel<BackupForm>({ required: true })
const disk = ref<Disk>()
const checking = useAction(async () => (disk.value = await props.checkFolder()))
watch(
  () => form.value.folder,
  () => (disk.value = undefined),
)
const folderError = computed(() => props.refused?.fieldError('backup.folder'))

function renew() {
  form.value.passphrase = newPassphrase()
  form.value.lastFour = ''
}

async function print() {
  await nextTick()
  window.print()
}
</script>

<template>
  <div class="w with-buttons">
    <TextField v-model="form.folder" label="备份目录" required :readonly="folderFixed" :error="folderError" />
    <button type="button" :disabled="checking.busy.value" @click="checking.run()">检测</button>
  </div>
  <p v-if="folderFixed" class="w hint">备份目录由服务器配置文件指定。</p>
  <ActionNote class="w" :refused="checking.refused.value" />
  <p v-if="disk" class="w told" :class="{ ok: !disk.shared }" role="status">
    目录可写入，剩余 {{ formatBytes(disk.free) }}，{{
      disk.shared ? '但与数据在同一磁盘，磁盘损坏时会一起丢失，建议改用另一块磁盘。' : '与数据不在同一磁盘。'
    }}
  </p>
  <p v-if="disk?.foreign" class="w told late" role="alert">
    这个目录属于另一套系统。要找回原有数据，请不要继续，改按原来的恢复单恢复。继续使用的，本系统的备份存入其中的子目录。
  </p>
  <template v-if="form.passphrase">
    <div class="w with-buttons">
      <TextField v-model="form.passphrase" label="备份口令（系统生成）" class="passphrase" readonly />
      <button type="button" @click="renew">重新生成</button>
      <button type="button" @click="print">打印恢复单</button>
    </div>
    <p class="w told">
      恢复数据必须使用备份口令，<b>口令遗失后无法找回</b>。请打印恢复单，交专人密封保管，不得与备份文件存放在一起。
    </p>
    <div>
      <TextField v-model="form.lastFour" label="请输入恢复单上口令的最后 4 位" required maxlength="4" />
      <p v-if="isConfirmed(form)" class="hint confirmed" role="status">核对一致</p>
    </div>
    <PrintSheet>
      <RecoverySheet :office="office" :folder="form.folder" :passphrase="form.passphrase" />
    </PrintSheet>
  </template>
</template>

<style scoped>
.with-buttons {
  display: flex;
  align-items: start;
  gap: 8px;
}
.with-buttons > div {
  flex: 1;
}
.with-buttons > button {
  margin-top: 23px;
}
.with-buttons :deep(.passphrase) {
  font-family: monospace;
  font-weight: 600;
}
.confirmed {
  color: var(--brand);
  font-weight: 600;
}
.told {
  margin: 0;
}
</style>
