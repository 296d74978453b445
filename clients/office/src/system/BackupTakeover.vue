<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, want, type Schema } from '../api/client'
import { session } from '../api/session'
import FormDialog from '../parts/FormDialog.vue'
import { CODES, dateOf, timeOf } from '../words'

// Offers to take over the place that a row of the status page is about, while it is another installation's.
const props = defineProps<{ item: string; backups: Schema['StaffBackupsBody'] }>()
const emit = defineEmits<{ taken: [] }>()
const PLACES: Record<string, string> = { backup: 'folder', backup_copy: 'copy' }
const foreign = computed(() => props.backups.foreign_places.find(({ place }) => place === PLACES[props.item]))
const isOpen = ref(false)

async function takeOver() {
  await want(api.POST('/api/v1/staff/system/backup-takeover', { body: { place: foreign.value!.place } }))
  if (session.member?.rehearsal) return location.reload() // it is the real server now
  emit('taken')
}
</script>

<template>
  <template v-if="foreign">
    <p><button class="link" @click="isOpen = true">接管</button></p>
    <Teleport v-if="isOpen" to="body">
      <FormDialog
        :title="`接管${CODES.backup_place[foreign.place]}`"
        deed="确认接管"
        :run="takeOver"
        @close="isOpen = false"
      >
        <p v-if="foreign.newest_at" class="w">
          这里有另一套系统的 {{ foreign.backups }} 份备份，最新一份的时间是 {{ dateOf(foreign.newest_at) }}
          {{ timeOf(foreign.newest_at) }}。
        </p>
        <p class="w">
          接管后，本系统的备份写到这里。对方的备份和上传文件全部保留；对方如仍在运行，将失去这个位置，并每天告警。
        </p>
        <p v-if="session.member?.rehearsal" class="w">本系统同时转为正式使用，开始发送消息、删除到期的数据。</p>
        <p class="w told">
          <b>接管不会找回数据。</b>原服务器损坏后重新安装、现在看不到原有数据的，请安装人员按恢复单恢复，不要接管。
        </p>
        <label class="w confirm"><input type="checkbox" required />本系统是正式使用的系统，不是演练或已被替换的</label>
      </FormDialog>
    </Teleport>
  </template>
</template>

<style scoped>
.confirm {
  display: flex;
  align-items: center;
  gap: 8px;
}
.confirm input {
  width: auto;
}
.told {
  margin: 0;
}
</style>
